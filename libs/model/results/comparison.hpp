// A comparison is the results of several runs of one scenario, side by side.
#pragma once

#include <span>
#include <string>

#include "model/results/summary.hpp"

namespace meseta {

struct ComparedRun {
  std::string name;  // What distinguishes it from the others.
  Summary summary;
};

// A table with a column for each run. There must be one, and all have the same goals and
// frameworks.
std::string comparison_text(std::span<const ComparedRun> runs);

// `{"runs": [{"allocator": NAME, "summary": {...}}, ...]}`, with a line feed.
std::string comparison_json(std::span<const ComparedRun> runs);

}  // namespace meseta
