// needs_full_detail() is the reason why a scenario cannot have `detail: placement`.
#pragma once

#include <optional>
#include <string>

#include "model/scenario/scenario.hpp"

namespace meseta {

// The first part of the scenario whose effect the lesser detail would lose, with its path.
[[nodiscard]] std::optional<std::string> needs_full_detail(const Scenario& scenario);

// Returns true if the inbox of a master has a lower limit for each session. `detail: placement`
// does not apply this limit, and warns if a run may have reached it.
[[nodiscard]] bool limits_sessions(const CostSpec& costs);

}  // namespace meseta
