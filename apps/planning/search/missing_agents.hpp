// MissingAgents is how many more agents give each task of a state a place.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

struct MissingAgents {
  bool found = false;                   // If not, no agents within `count_max` were enough.
  std::vector<std::uint32_t> by_class;  // To add.
  std::uint64_t agents = 0;             // Their sum.
  // With prices the search looks for the lowest price, else for the fewest agents.
  std::optional<std::int64_t> price;  // As AgentClass::price.
  std::int64_t bound = 0;             // No answer has a lower price, or fewer agents.
  std::string sentence;               // All of this, for people.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("found", self.found);
    v("by_class", self.by_class);
    v("agents", self.agents);
    v("price", self.price);
    v("bound", self.bound);
    v("sentence", self.sentence);
  }
};

// The tasks without an agent need a place. The others stay, and none is preempted. A new agent
// first gets a task of each kind with `every_agent` that suits it. With `seeds`, kube-scheduler
// places the tasks.
[[nodiscard]] MissingAgents missing_agents(const ClusterState& state,
                                           const std::optional<SchedulerSeeds>& seeds = {});

}  // namespace meseta::planning
