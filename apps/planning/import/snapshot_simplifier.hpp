// simplify_snapshot() reduces a snapshot to what a scenario can say, and notes each loss.
//
// Afterwards:
//  1. Agents are sorted by name. Each has resources: whole cards, and no more reserved
//     than in total.
//  2. Each framework has tasks. Each task waits or is on one of the agents.
//  3. Weights and quotas are valid, and differ from the default.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

struct SimplifyOptions {
  bool all_agents = false;               // Open the agents that take no new tasks.
  std::vector<std::string> domain_from;  // The attributes whose values are the domain.
};

[[nodiscard]] Result<void> simplify_snapshot(ClusterSnapshot& snapshot,
                                             const SimplifyOptions& options);

}  // namespace meseta::planning
