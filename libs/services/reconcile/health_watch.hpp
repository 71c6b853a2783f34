// The health watch marks instances that stay healthy as proven, and stops unhealthy instances.
#pragma once

#include "services/state.hpp"

namespace meseta::services {

// Returns when it must be called again, unless something changes before.
[[nodiscard]] Time watch_health(Service& service, Time now);

}  // namespace meseta::services
