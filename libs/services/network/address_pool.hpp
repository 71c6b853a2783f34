// AddressPool is the addresses of the private network that no service and no instance has.
//
// The states are the only record of what is taken. Addresses go out in rotation, and none is given
// back: when too few are left, the pool looks at all states again. So one is used again as late as
// possible, when no table of an agent has it any more.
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
    // Calls mark() with each state that takes from the pool.
    virtual void mark_all(AddressPool& pool) const = 0;
  };

  // A state from a backup lacks later instances, which may still run. So each leader begins at
  // another place, which `turn` chooses. `users` must outlive the pool.
  AddressPool(IpRange range, std::uint64_t turn, const Users& users);

  void mark(const State& state);
  // Whether take() can be called so often.
  [[nodiscard]] bool has(std::size_t count);
  [[nodiscard]] Ip take();
  // Gives a service in the private network the addresses that it lacks. False: too few are left.
  [[nodiscard]] bool equip(Service& service);

 private:
  void mark(Ip ip);
  void look_at_all();

  Ip first_;
  std::uint32_t size_;
  std::uint32_t next_;
  const Users& users_;
  std::vector<bool> taken_;  // Empty until an address is needed.
  std::size_t free_ = 0;
};

}  // namespace meseta::services
