// recorded_state() builds the state of a cluster from a trace in the format `tasks`, which records
// the agent on which each task runs.
#pragma once

#include <string>
#include <vector>

#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

// Returns true if the scenario has no frameworks, or if a job of a trace names its agent and no
// trace is scaled or used as a model.
[[nodiscard]] bool has_recorded_state(const Scenario& scenario);

// Returns the cluster state that the scenario's traces record. A job counts as waiting if it is
// submitted at time zero and does not name an agent of the scenario.
[[nodiscard]] ClusterState recorded_state(const Scenario& scenario);

// Returns the names of the frameworks whose load is not a trace. The recorded state does not
// contain their tasks.
[[nodiscard]] std::vector<std::string> unrecorded_frameworks(const Scenario& scenario);

}  // namespace meseta::planning
