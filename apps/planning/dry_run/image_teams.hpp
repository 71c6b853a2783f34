// add_team_limits() gives the master of a dry run the team limits that apply to the changed
// framework.
#pragma once

#include <span>

#include "planning/dry_run/cluster_image.hpp"

namespace meseta::planning {

// Adds the limits of the team of framework `own` to the image. `reported` holds the real master's
// limits. An image does not know who owns aggregated or hidden tasks, so each limit is lowered by
// the amount that the team uses in addition to its tasks and reservations in the image. The limits
// of other teams are left out, because their frameworks launch nothing in a dry run.
void add_team_limits(std::span<const services::QuotaLimit> reported, FrameworkId own,
                     ClusterImage& cluster);

}  // namespace meseta::planning
