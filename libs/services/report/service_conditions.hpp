// The conditions of a service are everything that is wrong with the service, and everything that it
// is waiting for. Commands, the metrics and the web page all show this same list.
#pragma once

#include <vector>

#include "services/state.hpp"

namespace meseta::services {

// Returns all conditions of the service. A condition is left out only if another condition explains
// it. For example, an exceeded quota explains a lack of free capacity.
[[nodiscard]] std::vector<Condition> conditions_of(const State& state, const Service& service);

// Follows the chain of dependencies that the service is waiting for, and returns the service at its
// end. Returns null if the service is not waiting for another service.
[[nodiscard]] const Service* blocker_of(const State& state, const Service& service);
// Returns true if `job` is not null and is waiting for its first scheduled run.
[[nodiscard]] bool awaits_first_run(const Service* job);

}  // namespace meseta::services
