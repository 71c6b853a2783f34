// comparison.hpp shows the results of several runs of one scenario side by side.
#pragma once

#include <span>
#include <string>

#include "model/results/summary.hpp"

namespace meseta {

struct ComparedRun {
  std::string name;  // The name that distinguishes this run from the other compared runs.
  Summary summary;
};

// Returns a text table with one column for each run. `runs` must not be empty, and all runs must
// have the same goals and frameworks.
std::string comparison_text(std::span<const ComparedRun> runs);

// Returns the runs as JSON of the form `{"runs": [{"allocator": NAME, "summary": {...}}, ...]}`,
// followed by a line feed.
std::string comparison_json(std::span<const ComparedRun> runs);

}  // namespace meseta
