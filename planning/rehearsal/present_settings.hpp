// The present settings are the flags, quotas and maintenance schedule of a PresentCluster.
#pragma once

#include "planning/rehearsal/present_cluster.hpp"

namespace meseta::planning {

void read_present_flags(Json state, PresentCluster& into);
[[nodiscard]] Result<void> read_present_roles(Json roles, PresentCluster& into);
void read_present_maintenance(Json schedule, PresentCluster& into);

}  // namespace meseta::planning
