// needs_full_detail() finds out whether a scenario can be simulated with `detail: placement`.
#pragma once

#include <optional>
#include <string>

#include "model/scenario/scenario.hpp"

namespace meseta {

// Returns a description of the first part of the scenario whose effect `detail: placement` would
// not simulate, including the path of that part. Returns nullopt if there is no such part.
[[nodiscard]] std::optional<std::string> needs_full_detail(const Scenario& scenario);

// Returns true if the master's inbox has a limit per session that is lower than its total limit.
// `detail: placement` does not apply the limit per session, and warns if a run may have reached it.
[[nodiscard]] bool limits_sessions(const CostSpec& costs);

}  // namespace meseta
