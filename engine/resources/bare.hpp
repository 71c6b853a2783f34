// bare() removes the reservations and volumes from resources.
//
// Operations change reservations and volumes, but never amounts. So an operation changes neither
// bare() of the resources to which it is applied, nor as_given() of the agent's total.
#pragma once

#include "engine/resources/resources.hpp"

namespace meseta {

// Returns the disk resource without the persistent volume that is on it.
[[nodiscard]] Resource without_volume(Resource resource);

// Returns the resources without reservations and volumes. The disk space of a shared volume counts
// once.
[[nodiscard]] Resources bare(const Resources& resources);

// Returns the resources without volumes and without dynamic reservations. Static reservations are
// kept.
[[nodiscard]] Resources as_given(const Resources& resources);

}  // namespace meseta
