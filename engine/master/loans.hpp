// Loans is what each role has lent and borrowed. It is for observers: no decision depends on it.
//
// No task is marked as a borrower, so the amounts are computed on request, for each resource:
//  1. Offers and holds count as free.
//  2. Lent is what the free resources lack to meet all guarantees, as far as lenders leave theirs
//     unused and other roles would have to return it. Lenders with the same parent share it in
//     proportion to what they leave. Those further down the tree come before those above them.
//  3. Borrowers share it in proportion to their use above their guarantees.
//  4. No amount includes those of lower roles. So the sums of lent and borrowed are equal.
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
  std::set<FrameworkId> paused_by;  // They take offers without a demand.
};
using Loans = std::map<Text, RoleLoans>;  // Of all lenders, and of the roles that have borrowed.

struct LoanFacts {
  std::map<Text, Quantities> running;  // Of the tasks and executors in exactly this role.
  RoleSums unused;                     // Offers and holds, which quotas count as consumed.
  RoleSums reserved;                   // Consumed, too, but never borrowed.
  Quantities free;                     // With what is offered, or collected for holds.
};

[[nodiscard]] Loans loans_of(const Quotas& quotas, const LoanFacts& facts);
[[nodiscard]] Loans loans_of(const Master& leader);

}  // namespace meseta
