// The parts of a rollout are what services with and without slots have in common.
#pragma once

#include "services/rollout.hpp"

namespace meseta::services {

// Proves healthy instances, and gives up on those that stay unhealthy.
[[nodiscard]] Time watch_health(Service& service, Time now);
// Stops it; a healthy one after it has drained.
[[nodiscard]] Time dismiss(Instance& instance, const Terms& terms, Publication publication,
                           Time now);
// An instance that drains returns if it is needed.
void retain(Instance& instance);
// Remembered instances can be used again when their agent reregisters. Others are killed then.
void forget_lost(Service& service);
void finish_if_complete(Service& service);

}  // namespace meseta::services
