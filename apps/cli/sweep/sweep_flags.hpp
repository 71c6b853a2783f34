// plan_sweep() is the reader of the command line of `meseta sweep`.
#pragma once

#include "cli/flags/flags.hpp"
#include "planning/sweep/sweep_plan.hpp"

namespace meseta::cli {

// Reads the scenario of each cell, and writes nothing.
[[nodiscard]] Result<planning::SweepPlan> plan_sweep(const Flags& flags);

}  // namespace meseta::cli
