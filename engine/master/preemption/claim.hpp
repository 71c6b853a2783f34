// Claim is what the next copy of a shape may take from other tasks, as quotas are now.
//
// It may end tasks of lower priority. If the copy lies within a guarantee that is lent, it may also
// end any task of the borrowers, on an agent where it lacks something of that guarantee. No role
// may fall below its guarantee, except those that the copy itself counts for.
//
// So two demands cannot preempt each other for ever: a copy that has called a loan back lies within
// its guarantee, which protects it, and otherwise the priority rises with each preemption.
#pragma once

#include <vector>

#include "engine/allocator/rooms.hpp"
#include "engine/master/preemption/loan.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// The role whose loans the shape can call back. Empty if there is none.
[[nodiscard]] Text lender_for(const State& m, const WaitingShape& waiting);

// Whether a search is worth it. A priority above 0 can take offers even if it can end no task.
[[nodiscard]] bool has_claim(const State& m, const WaitingShape& waiting);

// False if no room would help the shape.
[[nodiscard]] bool can_be_offered(const State& m, const DemandShape& shape);

class Claim {
 public:
  // What the victims must give beside room on the agent.
  struct Shortage {
    Text role;  // With a limit, so only its own tasks help. Empty: the headroom for guarantees.
    Quantities amounts;
  };
  struct Guarantee {
    Text role;
    Quantities amounts;
    Quantities used;  // By tasks that stay, and by reservations.
  };
  struct OnRole {
    bool borrows = false;
    std::vector<Guarantee> guarantees;  // Those that protect its tasks.
  };

  // `offered`: the ordinary resources in offers.
  Claim(const State& m, const WaitingShape& waiting, const RoleSums& offered);

  [[nodiscard]] const std::vector<Shortage>& shortages() const { return shortages_; }
  [[nodiscard]] const Quantities& lent() const {
    return loan_.lent;
  }                                                  // The whole guarantee, if any.
  [[nodiscard]] const OnRole& on(const Text& role);  // Valid until the next call.

 private:
  const State& m_;
  const WaitingShape& waiting_;
  const RoleSums& offered_;
  Loan loan_;
  std::vector<Shortage> shortages_;
  Lookup<Text, OnRole> roles_;
};

}  // namespace meseta::master
