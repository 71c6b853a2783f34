// Loans shows how much of its guarantee each role has lent, and how much each role has borrowed. It
// is only for reporting, and no decision depends on it.
//
// No task is marked as borrowing, so the amounts are computed on request, for each resource:
//  1. Resources that are offered, or held for a demand, count as free.
//  2. The total lent amount is the shortfall of the free resources against all guarantees. It is
//     capped by what lenders leave unused of their guarantees, and by what other roles would
//     have to return. Lenders with the same parent split it in proportion to their unused
//     guarantees. Lenders lower in the role tree are counted before the lenders above them.
//  3. Borrowers split the total in proportion to their usage above their guarantees.
//  4. A role's amounts do not include its subroles. So total lent equals total borrowed.
#pragma once

#include <map>
#include <set>

#include "engine/allocator/quotas.hpp"
#include "engine/allocator/role_sums.hpp"
#include "engine/base/id.hpp"

namespace meseta {

class Master;

struct RoleLoans {
  Quantities lent;
  Quantities borrowed;
  // The frameworks because of which the role's lending is paused. They take offers without
  // declaring a demand.
  std::set<FrameworkId> paused_by;
};
// The loans by role. It has an entry for each role that may lend, and for each role that has
// borrowed.
using Loans = std::map<Text, RoleLoans>;

struct LoanFacts {
  // For each role, the resources of its own tasks and executors, without those of its subroles.
  std::map<Text, Quantities> running;
  // The resources that are offered or held for a demand. Quotas count them as consumed.
  RoleSums unused;
  // The reserved resources. Quotas count them as consumed, but they never count as borrowed.
  RoleSums reserved;
  // The free resources, including those that are offered or already collected for holds.
  Quantities free;
};

[[nodiscard]] Loans loans_of(const Quotas& quotas, const LoanFacts& facts);
[[nodiscard]] Loans loans_of(const Master& leader);

}  // namespace meseta
