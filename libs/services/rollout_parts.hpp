// The parts of a rollout are what services with and without slots have in common.
#pragma once

#include "services/rollout.hpp"

namespace meseta::services {

// Proves healthy instances, and gives up on those that stay unhealthy.
[[nodiscard]] Time watch_health(Service& service, Time now);
// Stops it; a healthy one after it has drained.
[[nodiscard]] Time dismiss(Instance& instance, const Terms& terms, Publication publication,
                           Time now);
// Whether an instance that has served may be stopped for its health now. Checks often fail
// together, because of something that all instances need. So each such kill waits until the one
// before is replaced, but at most for `update.timeout`.
[[nodiscard]] bool take_health_turn(Service& service, Time now);
// When that can change without an event.
[[nodiscard]] Time next_health_turn(const Service& service, Time now);

// The healthy instances that must stay when this one stops.
[[nodiscard]] std::int64_t at_least_for(const Service& service, const Instance& instance);

// An instance that drains returns if it is needed.
void retain(Instance& instance);
// Remembered instances can be used again when their agent reregisters. Others are killed then.
void forget_lost(Service& service);
void finish_if_complete(Service& service);
// Its target becomes its stable version.
void finish_update(Service& service);

}  // namespace meseta::services
