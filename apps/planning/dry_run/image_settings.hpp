// The settings of a ClusterImage are the options that its master gets from real flags and roles.
#pragma once

#include "planning/dry_run/cluster_image.hpp"
#include "planning/import/master_pages.hpp"

namespace meseta::planning {

// If the flags are hidden, the master preempts if its tasks have shown that.
void apply_master_flags(MasterFlags flags, bool shows_preemption, ClusterImage& into);
// The image must have its frameworks.
[[nodiscard]] Result<void> apply_master_roles(const MasterRoles& roles, ClusterImage& into);

}  // namespace meseta::planning
