// MemoryProtection maintains `memory.low` of the containers' parent cgroup, which is the memory
// that the cgroup keeps when the machine runs out of memory.
//
// With cgroups version 2, a container's soft limit is protected only if its parent cgroup protects
// at least as much. So the parent's value must be the sum of the soft limits of all its containers.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace meseta {

class MemoryProtection : public std::enable_shared_from_this<MemoryProtection> {
 public:
  // Adds `bytes` for the container in `cgroup` to its parent's protected memory, for as long as the
  // caller holds the returned handle.
  [[nodiscard]] std::shared_ptr<const void> protect(const std::string& cgroup, std::uint64_t bytes);
  // Changes the protected amount of the container in `cgroup`. Does nothing unless protect() is in
  // effect for it.
  void resize(const std::string& cgroup, std::uint64_t bytes);

 private:
  void set(const std::string& cgroup, std::uint64_t bytes);

  std::mutex mutex_;
  // The protected bytes of each container, by the folder of its cgroup.
  std::map<std::string, std::uint64_t> amounts_;
  // The sum of the protected bytes for each parent cgroup. There can be several parents, because
  // containers that were recovered after a restart can have a different parent.
  std::map<std::string, std::uint64_t> sums_;
};

}  // namespace meseta
