// The health watch proves the instances that stay healthy, and gives up on those that do not.
#pragma once

#include "services/state.hpp"

namespace meseta::services {

// Returns when it must be called again, unless something changes before.
[[nodiscard]] Time watch_health(Service& service, Time now);

}  // namespace meseta::services
