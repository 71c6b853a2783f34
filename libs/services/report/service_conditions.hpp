// The conditions of a service are all that is wrong with it, and all that it waits for. This is the
// one list that commands, the metrics and the web page show.
#pragma once

#include <vector>

#include "services/state.hpp"

namespace meseta::services {

// No condition hides another one, unless it explains the other: a quota explains a lack of room.
[[nodiscard]] std::vector<Condition> conditions_of(const State& state, const Service& service);

// Returns the end of the chain of services that the service waits for, or null.
[[nodiscard]] const Service* blocker_of(const State& state, const Service& service);
// Returns true if the job is not null, and its first run is still to come.
[[nodiscard]] bool awaits_first_run(const Service* job);

}  // namespace meseta::services
