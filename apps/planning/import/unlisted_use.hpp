// Unlisted use is what an agent reports as used beyond its listed tasks. Access rules hide tasks,
// and two lists are never of the same moment.
#pragma once

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// Makes it a task of the framework `unlisted`. Also notes agents that are too small for their
// tasks.
void add_unlisted_use(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
