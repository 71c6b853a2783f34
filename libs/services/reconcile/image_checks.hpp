// An image check is the HEALTHCHECK of an image as the health check of a service. The agent runs it
// at the times that the image names, and reports only its verdicts.
//
//  1. The check decides when an instance is ready, and whether an update fails.
//  2. The check never kills an instance. While no instance is healthy, the name of the service
//  leads
//     to those that run, as it does in Compose.
#pragma once

#include <optional>

#include "services/progress.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Returns true if the health of the instance is decided by the check of its image.
[[nodiscard]] bool is_checked_by_image(const Service& service, const Instance& instance);

// Fails the update to the version of an instance that is not healthy, if its image calls it
// unhealthy or `update.timeout` has passed. Returns when it must be called again.
[[nodiscard]] Time watch_image_check(Service& service, const Instance& instance, Time now);

// Sets Progress::has_started, for which `only_started` waits. Returns when it must be called again.
[[nodiscard]] Time watch_start(Service& service, Time now);

// Returns a warning if an instance runs without the check, because its agent cannot run that.
[[nodiscard]] std::optional<Condition> find_unchecked_image(const Service& service);

// Returns true if `task` differs from the deployed task only in health settings that an earlier
// release has not read from a Compose file. They wait for another change of a service that works.
[[nodiscard]] bool only_gains_compose_health(const TaskSpec& deployed, const TaskSpec& task);

}  // namespace meseta::services
