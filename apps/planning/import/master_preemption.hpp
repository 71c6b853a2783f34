// The preemption of a snapshot is what the master's flags say, or else what its quotas imply.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/master_pages.hpp"

namespace meseta::planning {

void add_preemption_flags(const MasterFlags& flags, ClusterSnapshot& into);

// After the last change of quotas: decides whether the scenario preempts, and which roles lend.
void settle_preemption(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
