// plan_check() reads the command line of `meseta check`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/flags/flags.hpp"
#include "engine/base/result.hpp"
#include "planning/check/check_plan.hpp"

namespace meseta::cli {

// Reads the flags and the scenario, and returns what `meseta check` has to run. If the command line
// has a COMMAND, the plan has no fault kinds yet, and the caller must read them from --faults.
[[nodiscard]] Result<planning::CheckPlan> plan_check(const Flags& flags);

// Splits the value of --faults at its commas and returns the names. Returns an error unless each
// name is the name of a FaultKind or is in `names`.
[[nodiscard]] Result<std::vector<std::string>> read_kind_names(const std::string& text,
                                                               std::vector<std::string> names = {});

}  // namespace meseta::cli
