// fewest_agents.hpp has how few agents can hold a workload if they are chosen, and not drawn.
#pragma once

#include <cstdint>
#include <optional>

#include "planning/questions/compaction.hpp"

namespace meseta::planning {

struct FewestAgents {
  std::uint64_t bound = 1;  // With fewer, more tasks are pending than the compaction allows.
  std::optional<std::uint64_t> enough = {};
};

[[nodiscard]] FewestAgents fewest_recorded(const ClusterState& state, const Compaction& drawn);
// It counts the tasks that must run at one time, as they have waited long enough and cannot have
// ended. It gives no `enough`.
[[nodiscard]] FewestAgents fewest_simulated(const Scenario& scenario, std::uint64_t seed,
                                            const CompactionRules& rules, const Compaction& drawn);

}  // namespace meseta::planning
