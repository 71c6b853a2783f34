// The answer of a run is the top of its page: one sentence, and what that assumes.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"
#include "planning/report/run_layout.hpp"

namespace meseta::planning {

[[nodiscard]] std::string run_answer(const Summary& summary, const RunLayout& layout);
[[nodiscard]] std::vector<std::string> run_assumptions(const Summary& summary,
                                                       const RunLayout& layout);
// Those of them that do not depend on the policy.
[[nodiscard]] std::vector<std::string> scenario_assumptions(const Summary& summary);

}  // namespace meseta::planning
