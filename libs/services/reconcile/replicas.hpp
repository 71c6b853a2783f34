// Replicas are the instances of a service that can run on any agent. They are interchangeable, so
// if there are too many, the scheduler keeps the best instances and stops the rest.
#pragma once

#include <cstdint>

#include "services/reconcile/assignment.hpp"

namespace meseta::services {

// Decides for each instance of the service whether it is kept, replaced or stopped. `may_move` is
// true if instances leave an agent when an inverse offer asks for that.
[[nodiscard]] Assignments assign_replicas(Service& service, bool may_move);

// Returns the number of missing canary instances if `canary` is true, and the number of other
// missing instances otherwise.
[[nodiscard]] std::int64_t missing_of(const Service& service, bool canary);
// While the service has a canary, chooses whether the canary or the stable version is launched
// next. Returns the time at which the choice must be made again.
[[nodiscard]] Time choose_version(Service& service, Time now);

}  // namespace meseta::services
