// explain.hpp is the older path of planning/check/explain.hpp, with the function that prints its
// errors.
#pragma once

#include <vector>

#include "cli/check/plan.hpp"
#include "cli/flags/exit_status.hpp"
#include "planning/check/explain.hpp"

namespace meseta::cli {

[[nodiscard]] inline std::vector<planning::Verdict::Failure> explain_failures(
    const planning::CheckPlan& plan, const planning::Campaign& campaign) {
  return planning::explain_failures(plan, campaign, complain);
}

}  // namespace meseta::cli
