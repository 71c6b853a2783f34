// These functions set a snapshot's preemption settings from the master's flags. If the flags are
// unknown, the settings are inferred from the quotas.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/master_pages.hpp"

namespace meseta::planning {

void add_preemption_flags(const MasterFlags& flags, ClusterSnapshot& into);

// Decides whether the scenario has preemption enabled, and which roles lend their guarantees. Call
// it after the last change to the quotas.
void resolve_preemption(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
