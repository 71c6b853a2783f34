// Recommendation is which cells of a sweep are best. Only cells that meet the goals compete.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "planning/sweep/findings.hpp"

namespace meseta::planning {

struct Recommendation {
  std::string sentence;
  std::vector<std::size_t> cells = {};  // Several: a line of the charts.
};

// By the first shown figure in which the cells differ.
// Without `in_words`, settings are named as for `--set`.
[[nodiscard]] Recommendation recommendation_of(const SweepFindings& findings,
                                               bool in_words = false);

// Names the best by this figure, and those that the seeds cannot tell from it. `name` stands for
// the figure. Empty if there is nothing to choose from.
[[nodiscard]] std::string verdict_on_figure(const SweepFindings& findings, std::size_t column,
                                            const std::string& name);

}  // namespace meseta::planning
