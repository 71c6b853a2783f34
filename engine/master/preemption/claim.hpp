// Claim describes what the next copy of a shape may take from other tasks under the current quotas.
//
// The copy may preempt tasks of lower priority. If the copy fits within a guarantee that its role
// has lent, it may also preempt any task of the borrowing roles, on an agent where it lacks one of
// the guaranteed resources. No role may fall below its guarantee, except the copy's own role and
// that role's ancestors.
//
// So two demands cannot preempt each other forever. A copy that has reclaimed a loan is within its
// guarantee, which protects it. In every other case, the priority rises with each preemption.
#pragma once

#include <vector>

#include "engine/allocator/preemption_access.hpp"
#include "engine/master/preemption/loan.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Returns the role whose lent guarantee the shape can reclaim, or an empty text if there is none.
[[nodiscard]] Text lender_for(const State& m, const WaitingShape& waiting);

// Returns true if preemption could gain anything for the shape, so that a search is worthwhile. A
// shape with a priority above 0 can take over other offers even if it cannot preempt any task.
[[nodiscard]] bool has_claim(const State& m, const WaitingShape& waiting);

// Returns false if the shape can never be offered, so that preempting tasks for it would be
// useless. That is the case if it exceeds the maximum offer size or needs revocable resources.
[[nodiscard]] bool can_be_offered(const State& m, const DemandShape& shape);

class Claim {
 public:
  // An amount that the victims must free because of quotas, in addition to making the copy fit on
  // the agent.
  struct Shortage {
    // The role whose limit the copy would exceed, so that only victims in that role help. If it is
    // empty, the shortage is in the headroom for guarantees.
    Text role;
    Quantities amounts;
  };
  struct Guarantee {
    Text role;
    Quantities amounts;
    // The resources of the role's tasks that are not being killed, plus the role's reservations.
    Quantities used;
  };
  struct RoleClaim {
    bool borrows = false;
    // The guarantees that protect the role's tasks from preemption.
    std::vector<Guarantee> guarantees;
  };

  // `offered` holds, per role, the unreserved and non-revocable resources in outstanding offers.
  Claim(const State& m, const WaitingShape& waiting, const RoleSums& offered);

  [[nodiscard]] const std::vector<Shortage>& shortages() const { return shortages_; }
  // Returns the whole guarantee of the lending role. It is empty if the shape can reclaim no loan.
  [[nodiscard]] const Quantities& lent() const { return loan_.lent; }
  // Returns whether `role` is a borrower, and which guarantees protect its tasks. The reference is
  // valid until the next call.
  [[nodiscard]] const RoleClaim& on(const Text& role);

 private:
  const State& m_;
  const WaitingShape& waiting_;
  const RoleSums& offered_;
  Loan loan_;
  std::vector<Shortage> shortages_;
  Lookup<Text, RoleClaim> roles_;
};

}  // namespace meseta::master
