// A trial is one of many simulations of a scenario, as in a sweep or a plan. It prints nothing and
// writes no files.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/run/run_outcome.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

// Returns true if the metric `path` is a wall-clock time or an amount of memory. Trials do not
// measure such metrics.
bool depends_on_computer(const std::string& path);

// Reads the scenario with its traces, and validates its goals and policies. The caller can then
// modify the plan's `scenario`, for example its seed. If `warnings` is not null, it receives
// warnings about likely mistakes in the scenario.
[[nodiscard]] Result<RunPlan> plan_trial(const std::string& path,
                                         const std::vector<std::string>& overrides,
                                         std::vector<std::string>* warnings = nullptr);

// Simulates the plan with this seed. The summary includes the results of the goals, but no
// wall-clock times.
[[nodiscard]] RunOutcome run_trial(RunPlan plan, std::uint64_t seed);

}  // namespace meseta::planning
