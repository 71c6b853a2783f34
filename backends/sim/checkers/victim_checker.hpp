// VictimChecker checks that the master is allowed to preempt each task that it preempts for a
// shape:
//
//  1. The victim has a lower priority than the shape, or uses a loan that the shape may take back.
//  2. One more copy of the shape stays within the quota limits of the shape's role.
//  3. No other role falls below its guarantee, or further below it.
//  4. The victim's group has no more tasks away (preempted and not yet replaced) than its AwayLimit
//     allows. Each leader starts a new count.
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
  // The state of the task group of an AwayLimit. It is kept only while some of the group's tasks
  // are preempted and not yet replaced.
  struct Group {
    std::uint32_t away = 0;
    std::set<Text> started;
  };

  void check_event(const Handled& what, Time now) override;
  void check_priority(const Victim& victim, Time now) const;
  void check_guarantee(const QuotaConfig& quota, Time now) const;
  void check_away_limit(const TaskId& victim, Time now);
  // Lowers `group.away` for each task of the group that has started since the last call. Returns
  // true if the group still has live tasks.
  bool update_group(FrameworkId framework, const Text& name, Group& group) const;

  std::map<std::pair<FrameworkId, Text>, Group> groups_;
};

}  // namespace meseta
