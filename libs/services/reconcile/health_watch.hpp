// watch_health() marks an instance as proven once it has stayed healthy for `update.healthy_for`,
// and stops unhealthy instances.
#pragma once

#include "services/state.hpp"

namespace meseta::services {

// Marks the service's instances that have stayed healthy as proven, and stops its unhealthy
// instances. Returns the time at which the function must be called again, unless something changes
// earlier.
[[nodiscard]] Time watch_health(Service& service, Time now);

}  // namespace meseta::services
