// An image check is the HEALTHCHECK of an image, used as the health check of a service. The agent
// runs the check at the intervals that the image specifies, and reports only whether the instance
// is healthy or unhealthy.
//
//  1. The check decides when an instance is ready, and whether an update fails.
//  2. The check never kills an instance. While no instance is healthy, the name of the service
//     leads to the instances that are running, as it does in Compose.
#pragma once

#include <optional>

#include "services/progress.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Returns true if the instance's health is decided by the HEALTHCHECK of its image.
[[nodiscard]] bool is_checked_by_image(const Service& service, const Instance& instance);

// Watches an instance that has not passed its image's HEALTHCHECK. If the check reports the
// instance as unhealthy, or `update.timeout` has passed, the update to the instance's version
// fails. Returns the time at which the function must be called again.
[[nodiscard]] Time watch_image_check(Service& service, const Instance& instance, Time now);

// Updates Progress::has_started, which dependent services wait for if they list this service in
// Terms::only_started. Returns the time at which the function must be called again.
[[nodiscard]] Time update_has_started(Service& service, Time now);

// Returns a warning if an instance runs without its image's HEALTHCHECK because its agent cannot
// run such checks.
[[nodiscard]] std::optional<Condition> find_unchecked_image(const Service& service);

// Returns true if `task` differs from `deployed` only in health settings that an earlier release
// did not read from Compose files. For a working service, these settings take effect only with its
// next other change.
[[nodiscard]] bool only_gains_compose_health(const TaskSpec& deployed, const TaskSpec& task);

}  // namespace meseta::services
