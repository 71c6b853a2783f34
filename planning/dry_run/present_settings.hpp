// The present settings are the flags, quotas and maintenance schedule of a ClusterImage.
#pragma once

#include "planning/dry_run/cluster_image.hpp"

namespace meseta::planning {

void read_present_flags(Json state, ClusterImage& into);
[[nodiscard]] Result<void> read_present_roles(Json roles, ClusterImage& into);
void read_present_maintenance(Json schedule, ClusterImage& into);

}  // namespace meseta::planning
