// CycleChecker is the check that no two demands preempt each other for ever, nor one itself.
//
// A lender and a higher priority can both have the right to end a task of the other. So only turns
// count in which nothing else happens to the two: none of their tasks ends by itself, no quota
// changes, and no agent registers.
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
  // In a turn the loser of the previous one ends a task that the winner has launched since.
  struct Turns {
    std::uint32_t count = 0;
    ShapeKey loser;
    Time latest;
  };

  void judge(const Handled& what, Time now) override;

  std::map<TaskId, Launch> launches_;  // Of the tasks that stay.
  std::map<std::pair<ShapeKey, ShapeKey>, Turns> pairs_;
};

}  // namespace meseta
