// plan_sweep() reads the command line of `meseta sweep`.
#pragma once

#include "cli/flags/flags.hpp"
#include "planning/sweep/sweep_plan.hpp"

namespace meseta::cli {

// Reads the flags and the scenario of each cell, without writing any file.
[[nodiscard]] Result<planning::SweepPlan> plan_sweep(const Flags& flags);

}  // namespace meseta::cli
