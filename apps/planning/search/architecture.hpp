// This file keeps plans from moving tasks to another CPU architecture. An agent's architecture is
// its label `kubernetes.io/arch`. Placement rules do not say whether a task's image also runs on
// other architectures.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta::planning {

using Architectures = std::vector<std::string>;

// Adds a constraint to each set of placement rules, so that its tasks avoid the architectures on
// which none of them runs today. Returns the architectures on which no task runs at all. Returns
// nullopt and changes nothing if the cluster has only one architecture, or if no task runs on an
// agent with this label.
[[nodiscard]] std::optional<Architectures> pin_architectures(Scenario& scenario);
// Adds a constraint against the `avoided` architectures to `rules`. Rules that already name an
// architecture, and rules with `every_agent`, stay unchanged.
void avoid_architectures(placement::Rules& rules, const Architectures& avoided);
// Allows tasks on agent classes whose architecture the cluster does not have yet, by removing the
// taint with which the import blocks these classes.
void allow_new_architectures(Scenario& scenario);

}  // namespace meseta::planning
