// plan_run() reads the command line of `meseta run`.
#pragma once

#include "cli/flags/flags.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::cli {

// Reads and validates the flags and the scenario, without writing any file. An error about the
// scenario begins with FILE:LINE:COLUMN.
[[nodiscard]] Result<planning::RunPlan> plan_run(const Flags& flags);

}  // namespace meseta::cli
