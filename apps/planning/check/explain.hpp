// explain_failures: describes the failures of a campaign, and how to repeat them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "planning/check/check_plan.hpp"
#include "planning/check/verdict.hpp"

namespace meseta::planning {

// Is called with a problem that does not end a check.
using Warn = std::function<void(const std::string& message)>;

// Shrinks the scenarios of the first few failures, for at most a minute each, and writes them to
// the plan's folder. Errors about that go to `warn`.
[[nodiscard]] std::vector<Verdict::Failure> explain_failures(const CheckPlan& plan,
                                                             const Campaign& campaign,
                                                             const Warn& warn);

}  // namespace meseta::planning
