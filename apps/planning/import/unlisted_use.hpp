// Unlisted use is the part of an agent's reported resource use that its listed tasks do not account
// for. It occurs because access rules hide tasks, and because the lists of agents and tasks are
// taken at different moments.
#pragma once

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// Turns each agent's unlisted use into a task of the framework `unlisted`. Also records a loss for
// each agent that has fewer resources than its tasks need.
void add_unlisted_use(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
