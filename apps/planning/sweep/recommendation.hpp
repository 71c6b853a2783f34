// Recommendation is which cells of a sweep are best. Only cells that meet the goals compete.
//
// A user cannot choose which fault happens. So cells that differ only in `faults` count as one
// setting. That setting must meet the goals with every fault, and its worst fault ranks it.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "planning/sweep/findings.hpp"

namespace meseta::planning {

struct Recommendation {
  std::string sentence;
  std::vector<std::size_t> cells = {};  // Several: a line of the charts, or all faults.
};

// Returns true if the grid has several cells, and they differ only in their faults.
[[nodiscard]] bool varies_only_faults(const Grid& grid);

// By the first shown figure in which the cells differ.
// Without `in_words`, settings are named as for `--set`.
[[nodiscard]] Recommendation recommendation_of(const SweepFindings& findings,
                                               bool in_words = false);

// Returns true if a shown figure differs between settings by more than the replay's error, but the
// seeds are too few to show that clearly.
[[nodiscard]] bool ranking_needs_seeds(const SweepFindings& findings);

// Names the best by this figure, and those that the seeds cannot tell from it. `name` stands for
// the figure. Empty if there is nothing to choose from.
[[nodiscard]] std::string verdict_on_figure(const SweepFindings& findings, std::size_t column,
                                            const std::string& name);

}  // namespace meseta::planning
