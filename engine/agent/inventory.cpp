#include "engine/agent/inventory.hpp"

#include "engine/resources/bare.hpp"

namespace meseta {

bool Inventory::has(const Resources& named) const {
  if (volumes_.empty()) return total_.contains(named);
  Resources left = total_;
  left.subtract_saturating(volumes_);
  return left.contains(named);
}

bool Inventory::fits(const Resources& needed) const {
  if (needed.simple()) return capacity_.contains(allocated_ + needed);
  return capacity_.contains(allocated_ + bare(needed.non_shared()));
}

LaunchError Inventory::launch_error(const Resources& needed) const {
  if (!fits(needed)) {
    return {StatusReason::InvalidOffers, "The task needs more than what is free on the agent"};
  }
  if (has(needed)) return {};
  return {StatusReason::ResourcesUnknown,
          "The task names reservations or volumes that the agent has not free"};
}

void Inventory::allocate(const Resources& needed) {
  if (needed.simple()) return allocated_.add(needed);
  const Resources own = needed.non_shared();
  allocated_ += bare(own);
  volumes_ += own.persistent_volumes();
}

void Inventory::release(const Resources& needed) {
  if (needed.simple()) return allocated_.subtract(needed);
  const Resources own = needed.non_shared();
  allocated_ -= bare(own);
  volumes_ -= own.persistent_volumes();
}

void Inventory::set_total(const Resources& total) {
  total_ = total;
  capacity_ = bare(total.non_shared());
}

bool Inventory::lend(const Resources& revocable) {
  const Resources in_use = allocated_.revocable();
  Resources lent = revocable;
  lent.subtract_saturating(in_use);
  lent += in_use;
  if (lent == total_.revocable()) return false;
  set_total(total_.non_revocable() + lent);
  return true;
}

Resources Inventory::free() const {
  Resources left = capacity_;
  left.subtract_saturating(allocated_);
  return left + total_.shared();
}

Resources carried_over(const Resources& given, const Resources& before) {
  if (as_given(before) == given) return before;
  Resources total = given;
  const auto carry = [&](const Resource& entry) {
    const Resources now(entry);
    const Resources then = as_given(now);
    if (now == then || !total.contains(then)) return;
    total -= then;
    total += now;
  };
  before.persistent_volumes().for_each(carry);
  before.for_each([&](const Resource& entry) {
    if (!entry.persistent_volume()) carry(entry);
  });
  return total;
}

}  // namespace meseta
