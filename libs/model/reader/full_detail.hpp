// needs_full_detail() is the reason why a scenario cannot have `detail: placement`.
#pragma once

#include <optional>
#include <string>

#include "model/scenario/scenario.hpp"

namespace meseta {

// The first part of the scenario whose effect the lesser detail would lose, with its path.
[[nodiscard]] std::optional<std::string> needs_full_detail(const Scenario& scenario);

}  // namespace meseta
