// cost_warning() says that the master was the limit of a run, or that a real one would have been.
//
// With a profile, the master was saturated if a message waited a second for it. Without one, the
// default profile gives an estimate for the messages that the scenario gives no costs.
#pragma once

#include <string>

#include "backends/sim/master_costs.hpp"
#include "model/results/summary.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

// Empty if there is nothing to say.
[[nodiscard]] std::string cost_warning(const Scenario& scenario, const Summary& summary,
                                       const MasterLoad& load);

}  // namespace meseta::planning
