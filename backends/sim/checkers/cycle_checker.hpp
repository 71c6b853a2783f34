// CycleChecker checks that two demands do not preempt each other's tasks forever, and that a demand
// does not keep preempting its own tasks.
//
// A role that takes back a loan and a role with a higher priority can each have the right to
// preempt the other. So alternating preemptions count as a cycle only while nothing else happens to
// the two demands: none of their tasks ends by itself, no quota changes, and no agent registers.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "backends/sim/checkers/preemption_books.hpp"

namespace meseta {

class CycleChecker final : public PreemptionRule {
 public:
  using PreemptionRule::PreemptionRule;

 private:
  struct Launch {
    ShapeKey key;
    Time at;
  };
  // Counts the alternating preemptions between two demands. A new turn is counted when the loser of
  // the previous turn preempts a task that the winner has launched since then.
  struct Turns {
    std::uint32_t count = 0;
    ShapeKey loser;
    Time latest;
  };

  void check_event(const Handled& what, Time now) override;

  // The demand and the launch time of each task that has neither ended nor been preempted.
  std::map<TaskId, Launch> launches_;
  std::map<std::pair<ShapeKey, ShapeKey>, Turns> pairs_;
};

}  // namespace meseta
