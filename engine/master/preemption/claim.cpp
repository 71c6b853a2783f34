#include "engine/master/preemption/claim.hpp"

#include "engine/master/preemption/preemption_state.hpp"

namespace meseta::master {

Text lender_for(const State& m, const WaitingShape& waiting) {
  return lender_for(m.allocator->quotas(), waiting.role, waiting.shape().resources.ordinary());
}

bool has_claim(const State& m, const WaitingShape& waiting) {
  const auto& index = m.preemption->occupants.index();
  return waiting.priority() > 0 ||
         (!index.empty() && index.begin()->priority < waiting.priority()) ||
         !lender_for(m, waiting).empty();
}

// Revocable resources are excluded, because an agent can withdraw them as soon as the victim has
// ended.
bool can_be_offered(const State& m, const DemandShape& shape) {
  const Quantities ordinary = shape.resources.ordinary();
  return m.options.allocator.max_offer.cap(ordinary) == ordinary &&
         shape.resources.revocable().empty();
}

Claim::Claim(const State& m, const WaitingShape& waiting, const RoleSums& offered)
    : m_(m),
      waiting_(waiting),
      offered_(offered),
      loan_(m.allocator->quotas(), lender_for(m, waiting)) {
  const Quotas& quotas = m.allocator->quotas();
  const RoleSums& leaving = m.preemption->occupants.leaving();
  const Quantities copy = waiting.shape().resources.ordinary();
  quotas.for_each_over(waiting.role, [&](const Text& role, const Quota& quota) {
    const Quantities consumed = quotas.consumed(role) - leaving.of(role);
    Quantities beyond;
    copy.for_each([&](const ResourceName& name, Quantity amount) {
      const Quantity then = std::min(consumed.get(name) + amount, kQuantityMax);
      if (then > quota.limits.get(name)) beyond.set(name, then - quota.limits.get(name));
    });
    if (!beyond.empty()) shortages_.push_back({role, beyond});
  });
  const Quantities lacking =
      Allocator::PreemptionAccess(*m.allocator).lacking_headroom(waiting, leaving.of(Text()));
  if (!lacking.empty()) shortages_.push_back({Text(), lacking});
}

const Claim::RoleClaim& Claim::on(const Text& role) {
  if (const RoleClaim* const known = roles_.find(role)) return *known;
  RoleClaim& role_claim = roles_[role];
  role_claim.borrows = loan_.is_owed_by(role);
  const Quotas& quotas = m_.allocator->quotas();
  quotas.for_each_over(role, [&](const Text& above, const Quota& quota) {
    if (quota.guarantee.empty() || lies_within(waiting_.role, above)) return;
    const Quantities used = quotas.consumed(above) - offered_.of(above) -
                            Allocator::PreemptionAccess(*m_.allocator).holds().wanted.of(above) -
                            m_.preemption->occupants.leaving().of(above) -
                            m_.preemption->occupants.overdue().of(above);
    role_claim.guarantees.push_back({above, quota.guarantee, used});
  });
  return role_claim;
}

}  // namespace meseta::master
