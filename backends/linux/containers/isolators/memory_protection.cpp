#include "backends/linux/containers/isolators/memory_protection.hpp"

#include "backends/linux/containers/common/cgroups.hpp"

namespace meseta {

std::shared_ptr<const void> MemoryProtection::protect(const std::string& cgroup,
                                                      std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  set(cgroup, bytes);
  return {this, [self = shared_from_this(), cgroup](const void*) {
            const std::lock_guard later_lock(self->mutex_);
            self->set(cgroup, 0);
          }};
}

void MemoryProtection::resize(const std::string& cgroup, std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  if (amounts_.contains(cgroup)) set(cgroup, bytes);
}

void MemoryProtection::set(const std::string& cgroup, std::uint64_t bytes) {
  std::uint64_t& amount = amounts_[cgroup];
  const std::string parent = cgroup.substr(0, cgroup.rfind('/'));
  std::uint64_t& sum = sums_[parent];
  sum = sum - amount + bytes;
  amount = bytes;
  if (bytes == 0) amounts_.erase(cgroup);
  Cgroups::write(parent + "/memory.low", std::to_string(sum));
}

}  // namespace meseta
