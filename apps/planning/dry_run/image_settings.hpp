// These functions set the master options of a ClusterImage from the real master's flags and roles.
#pragma once

#include "planning/dry_run/cluster_image.hpp"
#include "planning/import/master_pages.hpp"

namespace meseta::planning {

// Sets the image's options from the real master's flags. If `flags` is empty because the caller may
// not see them, `shows_preemption` decides whether preemption is enabled.
void apply_master_flags(MasterFlags flags, bool shows_preemption, ClusterImage& into);
// Copies the weights and quotas of the roles into the image. The frameworks must already be in the
// image.
[[nodiscard]] Result<void> apply_master_roles(const MasterRoles& roles, ClusterImage& into);

}  // namespace meseta::planning
