#include "engine/master/preemption/loan.hpp"

#include <utility>

#include "engine/resources/role.hpp"

namespace meseta::master {

namespace {

// Returns true if `copy` fits into the unused part of `guarantee`. CPUs, memory and disk are
// ignored if the guarantee does not name them, because every task needs them.
bool lies_within_guarantee(const Quantities& copy, const Quantities& guarantee,
                           const Quantities& consumed) {
  bool within = !copy.min(guarantee).empty();
  copy.for_each([&](const ResourceName& name, Quantity amount) {
    const bool common =
        name.is(KnownName::Cpus) || name.is(KnownName::Mem) || name.is(KnownName::Disk);
    if (common && guarantee.get(name) == Quantity{}) return;
    within = within && consumed.get(name) + amount <= guarantee.get(name);
  });
  return within;
}

}  // namespace

bool lies_within(const Text& role, const Text& above) {
  return above.empty() || role == above || is_ancestor(above.view(), role.view());
}

Text lender_for(const Quotas& quotas, const Text& role, const Quantities& copy) {
  Text lender;
  quotas.for_each_over(role, [&](const Text& above, const Quota& quota) {
    if (!quota.lend || !lender.empty()) return;
    if (lies_within_guarantee(copy, quota.guarantee, quotas.consumed(above))) lender = above;
  });
  return lender;
}

Loan::Loan(const Quotas& quotas, Text of) : lender(std::move(of)) {
  quotas.for_each_over(lender, [&](const Text& role, const Quota& quota) {
    if (role == lender) lent = quota.guarantee;
    if (borrowers.empty() && !quota.lend && !quota.guarantee.min(lent).empty()) borrowers = role;
  });
}

bool Loan::is_owed_by(const Text& role) const {
  return !lender.empty() && !lies_within(role, lender) && lies_within(role, borrowers);
}

}  // namespace meseta::master
