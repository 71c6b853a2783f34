// plan_run() is the reader of the command line of `meseta run`.
#pragma once

#include "cli/flags/flags.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::cli {

// Writes nothing. Errors about the scenario begin with FILE:LINE:COLUMN.
[[nodiscard]] Result<planning::RunPlan> plan_run(const Flags& flags);

}  // namespace meseta::cli
