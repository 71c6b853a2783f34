// recorded_state() is the state of a cluster as a trace of the format `tasks` has recorded it.
#pragma once

#include <string>
#include <vector>

#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

// Whether a task of the scenario names its agent, or there is nothing to simulate.
[[nodiscard]] bool has_recorded_state(const Scenario& scenario);

// Jobs that are submitted at the start and name no agent of the scenario count as waiting.
[[nodiscard]] ClusterState recorded_state(const Scenario& scenario);

// The frameworks that have a load other than a trace. Their tasks are not in the recorded state.
[[nodiscard]] std::vector<std::string> unrecorded_frameworks(const Scenario& scenario);

}  // namespace meseta::planning
