// explain_failures() describes the failures that `meseta check` has found, and says how to
// reproduce them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "planning/check/check_plan.hpp"
#include "planning/check/verdict.hpp"

namespace meseta::planning {

// A callback that reports a problem which does not stop the check.
using Warn = std::function<void(const std::string& message)>;

// Returns a description of each failure of the campaign. For the first few failures, it also
// shrinks the scenario for at most one minute each, and writes the result to the folder `plan.out`.
// Errors while writing are passed to `warn`.
[[nodiscard]] std::vector<Verdict::Failure> explain_failures(const CheckPlan& plan,
                                                             const Campaign& campaign,
                                                             const Warn& warn);

}  // namespace meseta::planning
