// sweep_text.hpp has the results of a sweep for people, on the terminal and on the page.
#pragma once

#include <string>
#include <vector>

#include "planning/sweep/findings.hpp"

namespace meseta::cli {

// `policy-shootout: 6 cells, seeds 1 to 10`
std::string sweep_title(const SweepPlan& plan);
// The names of the columns, then a row for each cell.
std::vector<std::vector<std::string>> sweep_table(const SweepFindings& findings);
// Sentences: what the numbers mean, which cell is best, and what has gone wrong.
std::vector<std::string> sweep_notes(const SweepFindings& findings);

std::string sweep_text(const SweepFindings& findings);

}  // namespace meseta::cli
