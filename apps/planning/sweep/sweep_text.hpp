// sweep_text.hpp has the results of a sweep for people, on the terminal and on the page.
#pragma once

#include <string>
#include <vector>

#include "planning/sweep/findings.hpp"

namespace meseta::planning {

// `policy-shootout: 6 cells, seeds 1 to 10`
std::string sweep_title(const SweepPlan& plan);
// The names of the columns, then a row for each cell.
std::vector<std::vector<std::string>> sweep_table(const SweepFindings& findings);
// The same with the means of money. Empty without prices.
std::vector<std::vector<std::string>> sweep_money_table(const SweepFindings& findings);
// Of all cells, each once.
std::vector<LossSummary> sweep_losses(const SweepPlan& plan);

// What the numbers mean.
std::vector<std::string> sweep_assumptions(const SweepPlan& plan);
// Returns the assumptions of the plan, but claims no confidence where the seeds hardly differ.
std::vector<std::string> sweep_assumptions(const SweepFindings& findings);
// Returns the recommendation, followed by the error of the replay and the doubt from its losses.
std::string sweep_headline(const SweepFindings& findings, bool in_words);
// A sentence for each shown figure, which is named in words or by its path.
std::vector<std::string> sweep_verdicts(const SweepFindings& findings, bool in_words);
// Adds the first few runs that have something to tell, each with the command that repeats it.
void note_troubles(const SweepFindings& findings, std::vector<std::string>& notes);
// These three together.
std::vector<std::string> sweep_notes(const SweepFindings& findings);

std::string sweep_text(const SweepFindings& findings);

}  // namespace meseta::planning
