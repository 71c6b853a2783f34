// MissingAgents says which agents must be added so that every task of a cluster state can be
// placed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/moves/kube_scheduler.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

struct MissingAgents {
  // True if enough agents were found. False if no agents within the limits of `count_max` were
  // enough.
  bool found = false;
  std::vector<std::uint32_t> by_class;  // For each class, the number of agents to add.
  std::uint64_t agents = 0;             // The total number of agents to add.
  // If the classes have prices, the search minimizes the price. Otherwise it minimizes the number
  // of agents, and `price` has no value.
  // The monthly price of the added agents, in the same unit as AgentClass::price.
  std::optional<std::int64_t> price;
  // A lower bound for the price, or for the number of agents if there are no prices.
  std::int64_t bound = 0;
  std::string sentence;  // A description of this result for the user.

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

// Finds the agents to add so that the tasks without an agent can be placed. All other tasks stay
// where they are, and no task is preempted. A new agent first gets one copy of each `every_agent`
// task that can run on it. If `seeds` has a value, the simulated kube-scheduler places the tasks.
[[nodiscard]] MissingAgents missing_agents(const ClusterState& state,
                                           const std::optional<SchedulerSeeds>& seeds = {});

}  // namespace meseta::planning
