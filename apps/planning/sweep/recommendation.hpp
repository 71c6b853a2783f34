// Recommendation says which cells of a sweep are best. Only cells that meet the goals are
// considered.
//
// A user cannot choose which fault happens. So cells that differ only in `faults` count as one
// setting. Such a setting must meet the goals with every fault, and is ranked by its worst fault.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "planning/sweep/findings.hpp"

namespace meseta::planning {

struct Recommendation {
  std::string sentence;
  // The recommended cells. There are several if the recommendation is a whole line of the charts,
  // or one setting with all its faults.
  std::vector<std::size_t> cells = {};
};

// Returns true if the grid has several cells, and they differ only in their faults.
[[nodiscard]] bool varies_only_faults(const Grid& grid);

// Returns the recommendation, which ranks the cells by the first shown metric in which they differ.
// If `in_words` is true, the sentence names settings in plain words. Otherwise it writes them as
// for `--set`.
[[nodiscard]] Recommendation recommendation_of(const SweepFindings& findings,
                                               bool in_words = false);

// Returns true if more seeds are needed to rank the settings. This is the case if a shown metric
// differs between settings by more than the error of the trace replay, but the difference is not
// yet statistically clear.
[[nodiscard]] bool ranking_needs_seeds(const SweepFindings& findings);

// Returns a sentence that names the best setting for one metric, and the settings that are not
// clearly different from it. `name` is what the sentence calls the metric. Returns an empty string
// if there is nothing to choose from.
[[nodiscard]] std::string verdict_on_figure(const SweepFindings& findings, std::size_t column,
                                            const std::string& name);

}  // namespace meseta::planning
