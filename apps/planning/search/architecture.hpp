// The architecture of an agent is its label `kubernetes.io/arch`. No rule says whether the image of
// a task runs on another one.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta::planning {

using Architectures = std::vector<std::string>;

// Keeps each set of rules away from the architectures on which none of its recorded tasks runs.
// Returns those on which no task runs at all. No value, and no change, if there is no choice.
[[nodiscard]] std::optional<Architectures> keep_architectures(Scenario& scenario);
// Rules that name an architecture, and those for every agent, stay as they are.
void avoid_architectures(placement::Rules& rules, const Architectures& avoided);
// Removes the taint by which an import closes classes of an architecture that the cluster lacks.
void open_architectures(Scenario& scenario);

}  // namespace meseta::planning
