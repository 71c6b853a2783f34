// AddressPool hands out the addresses of the private network that no service and no instance uses.
//
// The states of the namespaces are the only record of which addresses are taken. Addresses are
// handed out in rotation and are never returned individually. When too few are left, the pool scans
// all states again. So an address is reused as late as possible, when no agent's routing table
// contains it any more.
#pragma once

#include <cstdint>
#include <vector>

#include "services/network/ip_range.hpp"
#include "services/state.hpp"

namespace meseta::services {

class AddressPool {
 public:
  class Users {
   public:
    virtual ~Users() = default;
    // Must call `pool.mark()` for each state that takes addresses from the pool.
    virtual void mark_all(AddressPool& pool) const = 0;
  };

  // `turn` selects the position in the range at which the pool starts. Each leader should start at
  // a different position, because a state from a backup lacks later instances, which may still be
  // running. `users` must outlive the pool.
  AddressPool(IpRange range, std::uint64_t turn, const Users& users);

  void mark(const State& state);
  // Returns true if at least `count` addresses are free, so that take() can be called that many
  // times.
  [[nodiscard]] bool has_free(std::size_t count);
  [[nodiscard]] Ip take();
  // Gives a service in the private network the addresses that it still lacks. Returns false if too
  // few addresses are free.
  [[nodiscard]] bool assign_addresses(Service& service);

 private:
  void mark(Ip ip);
  void rescan();

  Ip first_;
  std::uint32_t size_;
  std::uint32_t next_;
  const Users& users_;
  // One flag for each address, which is true if the address is taken. Empty until the first address
  // is needed.
  std::vector<bool> taken_;
  std::size_t free_ = 0;
};

}  // namespace meseta::services
