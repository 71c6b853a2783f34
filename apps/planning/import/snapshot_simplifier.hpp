// simplify_snapshot() reduces a snapshot to what a scenario can represent, and records a loss for
// each thing that it drops.
//
// It establishes these invariants:
//  1. Agents are sorted by name. Each agent has some resources, has only whole GPUs, and has no
//     more reserved than its total.
//  2. Each framework has tasks. Each task either waits or runs on one of the snapshot's agents.
//  3. Weights and quotas are valid, and differ from the default.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

struct SimplifyOptions {
  // If true, agents that take no new tasks in the real cluster take them in the scenario.
  bool all_agents = false;
  // The names of the attributes whose values form each agent's failure domain.
  std::vector<std::string> domain_from;
};

[[nodiscard]] Result<void> simplify_snapshot(ClusterSnapshot& snapshot,
                                             const SimplifyOptions& options);

}  // namespace meseta::planning
