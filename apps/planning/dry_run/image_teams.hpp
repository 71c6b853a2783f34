// Image teams give the master of a dry run the limits that bind the changed framework.
#pragma once

#include <span>

#include "planning/dry_run/cluster_image.hpp"

namespace meseta::planning {

// An image does not know whose tasks it has summed up, or cannot see. So this lowers each limit by
// what the team uses beyond its tasks and reservations in the image. `reported` are the limits of
// the real master. The limits of other teams are left out, as their frameworks launch nothing.
void add_team_limits(std::span<const services::QuotaLimit> reported, FrameworkId own,
                     ClusterImage& cluster);

}  // namespace meseta::planning
