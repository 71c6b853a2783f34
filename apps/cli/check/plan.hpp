// plan_check() is the reader of the command line of `meseta check`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/flags/flags.hpp"
#include "engine/base/result.hpp"
#include "planning/check/check_plan.hpp"

namespace meseta::cli {

// With a command, the kinds of faults are left to the caller.
[[nodiscard]] Result<planning::CheckPlan> plan_check(const Flags& flags);

// The names in a value of --faults. Each is that of a FaultKind, or among `names`.
[[nodiscard]] Result<std::vector<std::string>> read_kind_names(const std::string& text,
                                                               std::vector<std::string> names = {});

}  // namespace meseta::cli
