// LikelySelection is a set of agents on which the simulated kube-scheduler can place every task,
// with every seed.
//
// The search starts with the agents that the best packing needs. For each seed, it adds the new
// agents, drains the agents that are not selected, places the new tasks, and then simulates the
// loss of each failure domain in turn. If tasks remain unplaced, it selects more agents for them
// and starts again. Finally, it checks for each additional agent whether that agent is really
// needed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/search/shrinking.hpp"

namespace meseta::planning {

struct LikelySelection {
  struct Options {
    Selection start;
    // The existing agents that are not in `start`, in the order in which they are drained.
    std::vector<std::uint32_t> leaving;
    // The agents that the search may add to the selection. Earlier entries are preferred.
    std::vector<std::uint32_t> reserve;
    SchedulerSeeds seeds;
    std::uint32_t effort_percent = 100;
    // True for `meseta plan shrink`. Disruption budgets are then respected. Also, the loss of a
    // failure domain may leave as many tasks unplaced in each pool of agents (see AgentPools) as it
    // does in today's cluster with the same seed.
    bool shrinks = false;
  };

  // Runs the search. `cluster` must not have been changed since it was built from its state. If a
  // selection is found, `cluster` is left with the placement of the first seed.
  [[nodiscard]] static LikelySelection of(Arrangement& cluster, const EligibleAgents& reach,
                                          const DomainLossCheck& survival, const Options& options);

  std::optional<Selection> chosen;
  std::string failure;  // The reason why no selection was found, if `chosen` has no value.
  // For each agent that the search added to Options::start, the reason why it is needed.
  std::map<std::uint32_t, std::string> reasons;
  std::uint64_t seeds = 0;
  // The largest number of tasks that the loss of a failure domain leaves unplaced even in today's
  // cluster. Tasks in DomainLossCheck::exempt are not counted.
  std::uint64_t unplaced_today = 0;
  // `steps` holds the drains and `placed` the placements of new tasks, both for the first seed.
  std::vector<Shrinking::Step> steps;
  std::vector<Move> placed;
};

}  // namespace meseta::planning
