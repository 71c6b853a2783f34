// This file declares the answer of `meseta plan size`, which is the smallest value of a setting
// that meets the goals, or the largest such value with `--largest`.
#pragma once

#include <cstdint>

#include "planning/answers/answer.hpp"
#include "planning/questions/setting.hpp"

namespace meseta::planning {

struct SizeOptions {
  // The fraction of the seeds that must meet the goals, in millionths. It must be greater than 0.
  std::uint64_t share_per_million = 0;
  // If true, every value that precedes the answer in the search order is tried, to prove that it
  // misses the goals.
  bool prove = false;
};

// Searches for the value of `setting` that meets the goals, and renders the answer. The question
// must have at least one goal.
[[nodiscard]] Result<RenderedAnswer> answer_size(const Question& question, const Setting& setting,
                                                 const SizeOptions& options);

}  // namespace meseta::planning
