// The answer of `meseta plan compact` is how many agents, drawn at random, hold the workload.
#pragma once

#include "planning/answers/answer.hpp"
#include "planning/questions/compaction.hpp"

namespace meseta::planning {

struct CompactOptions {
  CompactionRules rules;
  bool simulate = false;  // Even if the scenario has a recorded state.
};

[[nodiscard]] Result<RenderedAnswer> answer_compact(const Question& question,
                                                    const CompactOptions& options);

}  // namespace meseta::planning
