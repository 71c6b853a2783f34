// This file writes the top of a run's HTML report: one sentence that sums up the result, and the
// assumptions behind the result.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "planning/report/run_layout.hpp"

namespace meseta::planning {

[[nodiscard]] std::string run_answer(const Summary& summary, const RunLayout& layout);
[[nodiscard]] std::vector<std::string> run_assumptions(const Summary& summary,
                                                       const RunLayout& layout);
// Returns the assumptions of a run that do not depend on the allocation policy.
[[nodiscard]] std::vector<std::string> scenario_assumptions(const Summary& summary);

}  // namespace meseta::planning
