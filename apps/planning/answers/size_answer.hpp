// The answer of `meseta plan size` is the first value of a setting that meets the goals.
#pragma once

#include <cstdint>

#include "planning/answers/answer.hpp"
#include "planning/questions/setting.hpp"

namespace meseta::planning {

struct SizeOptions {
  std::uint64_t share_per_million = 0;  // Of the seeds, which must meet the goals. Above 0.
  bool prove = false;                   // Each value before the answer is tried.
};

// The question must have a goal.
[[nodiscard]] Result<RenderedAnswer> answer_size(const Question& question, const Setting& setting,
                                                 const SizeOptions& options);

}  // namespace meseta::planning
