// cost_warning() warns if the master was the bottleneck of a run, or if a real master would have
// been.
//
// If the scenario has a cost profile, the master counts as saturated when a message had to wait at
// least one second for it. Without a profile, the default profile is used to estimate the cost of
// the messages for which the scenario specifies none.
#pragma once

#include <string>

#include "backends/sim/master_costs.hpp"
#include "model/results/summary.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

// Returns the warning, or an empty string if there is nothing to warn about.
[[nodiscard]] std::string cost_warning(const Scenario& scenario, const Summary& summary,
                                       const MasterLoad& load);

}  // namespace meseta::planning
