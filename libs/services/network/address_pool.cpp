#include "services/network/address_pool.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "engine/event/fields.hpp"

namespace meseta::services {

AddressPool::AddressPool(IpRange range, std::uint64_t turn, const Users& users)
    : first_(range.first + IpRange::kLinkAddresses),
      size_(range.routers().first - first_),
      next_(static_cast<std::uint32_t>(digest_of(turn).low() % size_)),
      users_(users) {}

void AddressPool::mark(Ip ip) {
  if (ip - first_ >= size_ || taken_[ip - first_]) return;
  taken_[ip - first_] = true;
  --free_;
}

void AddressPool::mark(const State& state) {
  if (taken_.empty()) return;
  for (const Service& service : state.services) {
    mark(service.address);
    for (const Ip ip : service.index_addresses) mark(ip);
    for (const Instance& instance : service.instances) mark(instance.private_address);
  }
}

void AddressPool::rescan() {
  taken_.assign(size_, false);
  free_ = size_;
  users_.mark_all(*this);
}

bool AddressPool::has_free(std::size_t count) {
  if (free_ < count) rescan();
  return free_ >= count;
}

Ip AddressPool::take() {
  CHECK(free_ > 0);
  while (taken_[next_]) next_ = (next_ + 1) % size_;
  const Ip ip = first_ + next_;
  mark(ip);
  return ip;
}

bool AddressPool::assign_addresses(Service& service) {
  if (!service.target.task.private_network || service.terms.job) return true;
  const std::size_t wanted = std::max<std::size_t>(
      service.index_addresses.size(), service.has_data() ? service.terms.instances : 0);
  if (!has_free(wanted - service.index_addresses.size() + (service.address == 0 ? 1 : 0)))
    return false;
  if (service.address == 0) service.address = take();
  while (service.index_addresses.size() < wanted) service.index_addresses.push_back(take());
  return true;
}

}  // namespace meseta::services
