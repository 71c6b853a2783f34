// sweep_files.hpp has the results of a sweep for programs: see docs/reference/results.md.
#pragma once

#include <string>

#include "planning/sweep/findings.hpp"

namespace meseta::planning {

// A line for each run.
std::string runs_csv(const SweepFindings& findings);
std::string runs_json_lines(const SweepFindings& findings);

// A line for each cell and figure.
std::string cells_csv(const SweepFindings& findings);
// A line for each cell.
std::string cells_json_lines(const SweepFindings& findings);

}  // namespace meseta::planning
