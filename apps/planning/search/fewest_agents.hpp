// This file estimates the smallest number of agents that can run a workload if the agents are
// chosen deliberately instead of at random.
#pragma once

#include <cstdint>
#include <optional>

#include "planning/questions/compaction.hpp"

namespace meseta::planning {

struct FewestAgents {
  // A lower bound. With fewer agents, more tasks are pending than `meseta plan compact` allows.
  std::uint64_t bound = 1;
  std::optional<std::uint64_t> enough = {};
};

[[nodiscard]] FewestAgents fewest_recorded(const ClusterState& state, const Compaction& drawn);
// Returns a lower bound for the number of agents of a simulated workload, and leaves `enough`
// unset. The bound counts the tasks that must be running at the same time, because their allowed
// wait is over and they cannot have ended yet.
[[nodiscard]] FewestAgents fewest_simulated(const Scenario& scenario, std::uint64_t seed,
                                            const CompactionRules& rules, const Compaction& drawn);

}  // namespace meseta::planning
