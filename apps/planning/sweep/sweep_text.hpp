// This file formats the results of a sweep for people, both for the terminal and for the HTML
// report.
#pragma once

#include <string>
#include <vector>

#include "planning/sweep/findings.hpp"

namespace meseta::planning {

// Returns the title of the sweep, such as `policy-shootout: 6 cells, seeds 1 to 10`.
std::string sweep_title(const SweepPlan& plan);
// Returns the table of results: a row with the names of the columns, followed by one row for each
// cell.
std::vector<std::vector<std::string>> sweep_table(const SweepFindings& findings);
// Returns a table with the mean costs of each cell, after a row with the names of the columns. The
// table is empty if the scenario has no prices.
std::vector<std::vector<std::string>> sweep_money_table(const SweepFindings& findings);
// Returns the import losses (properties of the real cluster that the import lacks) of all cells,
// without duplicates.
std::vector<LossSummary> sweep_losses(const SweepPlan& plan);

// Returns sentences that explain what the sweep's numbers mean and what they assume.
std::vector<std::string> sweep_assumptions(const SweepPlan& plan);
// Returns the sentences of sweep_assumptions(plan), with the first sentence adjusted to the
// results. A cell has no confidence interval if its seeds replay the same jobs and give nearly the
// same results. The first sentence says so if some or all cells have no interval.
std::vector<std::string> sweep_assumptions(const SweepFindings& findings);
// Returns the sweep's recommendation, followed by any warnings about the error of the trace replay
// and about import losses.
std::string sweep_headline(const SweepFindings& findings, bool in_words);
// Returns a sentence about each shown metric. The metrics are named in plain words if `in_words` is
// true, and otherwise by their path.
std::vector<std::string> sweep_verdicts(const SweepFindings& findings, bool in_words);
// Adds notes about missed goals, and about the first few runs that failed or had warnings. A note
// about a run includes the command that repeats the run.
void note_troubles(const SweepFindings& findings, std::vector<std::string>& notes);
// Returns the results of sweep_assumptions(), sweep_verdicts() and note_troubles() as one list.
std::vector<std::string> sweep_notes(const SweepFindings& findings);

std::string sweep_text(const SweepFindings& findings);

}  // namespace meseta::planning
