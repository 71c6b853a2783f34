// A trial is one of many simulations of a scenario. It prints nothing and writes no files.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/run/run_outcome.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

// Whether the figure is a real time or an amount of memory. Trials do not measure these.
bool depends_on_computer(const std::string& path);

// Reads the scenario with its traces, and checks its goals and policies. The caller can then change
// `scenario`, for example its seed. `warnings` gets what is probably not wanted.
[[nodiscard]] Result<RunPlan> plan_trial(const std::string& path,
                                         const std::vector<std::string>& overrides,
                                         std::vector<std::string>* warnings = nullptr);

// Runs the plan with this seed. The summary has the results of the goals, and no real times.
[[nodiscard]] RunOutcome run_trial(RunPlan plan, std::uint64_t seed);

}  // namespace meseta::planning
