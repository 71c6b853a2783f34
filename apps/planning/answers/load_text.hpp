// This file makes the texts in which a simulated `meseta plan buy` describes the workload: how much
// load was assumed, and which work a run left undone.
#pragma once

#include <string>
#include <vector>

#include "planning/answers/buy_answer.hpp"
#include "planning/questions/load_growth.hpp"

namespace meseta::planning {

// Returns sentences that give the size of each part of the load after `--growth`, and name the
// parts that do not grow.
[[nodiscard]] std::string grown_load_text(const Growth& growth, const std::vector<LoadPart>& parts,
                                          const Scenario& scenario);

// Describes the work that a run left undone, with clauses such as `8 instances of web had no place
// at the end`. Returns an empty string if there is no such work. A run can leave work undone and
// still meet its goals.
[[nodiscard]] std::string undone_work(const Scenario& scenario, const Summary& summary);

}  // namespace meseta::planning
