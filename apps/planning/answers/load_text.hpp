// The load texts are what a simulated purchase says about the work: how much of it was assumed, and
// what a run has left undone.
#pragma once

#include <string>
#include <vector>

#include "planning/answers/buy_answer.hpp"
#include "planning/questions/load_growth.hpp"

namespace meseta::planning {

// Returns sentences that name each part of the load, and what does not grow.
[[nodiscard]] std::string grown_load_text(const Growth& growth, const std::vector<LoadPart>& parts,
                                          const Scenario& scenario);

// Returns clauses such as `8 instances of web had no place at the end`, or an empty text. A run can
// leave such work although it meets its goals.
[[nodiscard]] std::string undone_work(const Scenario& scenario, const Summary& summary);

}  // namespace meseta::planning
