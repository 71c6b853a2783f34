// VictimChecker is the check that the master has the right to end each victim.
//
//  1. Its priority is lower than that of the shape, or it uses a loan that the shape can call back.
//  2. The shape is then within the limits of its role.
//  3. No other role falls below its guarantee, or further below it.
//  4. No more tasks of its group are away than its limit allows. Each leader begins a new count.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "backends/sim/checkers/preemption_books.hpp"

namespace meseta {

class VictimChecker final : public PreemptionRule {
 public:
  using PreemptionRule::PreemptionRule;

 private:
  using Victim = PreemptionBooks::TaskFor;
  // A group of an AwayLimit, while some of its tasks are away.
  struct Group {
    std::uint32_t away = 0;
    std::set<Text> started;
  };

  void judge(const Handled& what, Time now) override;
  void check_priority(const Victim& victim, Time now) const;
  void check_guarantee(const QuotaConfig& quota, Time now) const;
  void check_away_limit(const TaskId& victim, Time now);
  // Counts the tasks that have started since the last call. False if the group has no tasks.
  bool follow(FrameworkId framework, const Text& name, Group& group) const;

  std::map<std::pair<FrameworkId, Text>, Group> groups_;
};

}  // namespace meseta
