// This file formats the results of a sweep as CSV and JSON Lines for other programs.
// docs/reference/results.md describes the formats.
#pragma once

#include <string>

#include "planning/sweep/findings.hpp"

namespace meseta::planning {

// runs_csv() and runs_json_lines() return one line for each run.
std::string runs_csv(const SweepFindings& findings);
std::string runs_json_lines(const SweepFindings& findings);

// Returns CSV with one line for each combination of a cell and a metric.
std::string cells_csv(const SweepFindings& findings);
// Returns one line of JSON for each cell.
std::string cells_json_lines(const SweepFindings& findings);

}  // namespace meseta::planning
