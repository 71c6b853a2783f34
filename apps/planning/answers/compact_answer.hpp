// This file declares the answer of `meseta plan compact`, which says how many randomly chosen
// agents are needed to run the workload.
#pragma once

#include "planning/answers/answer.hpp"
#include "planning/questions/compaction.hpp"

namespace meseta::planning {

struct CompactOptions {
  CompactionRules rules;
  // If true, the workload is simulated even if the scenario has a recorded state.
  bool simulate = false;
};

[[nodiscard]] Result<RenderedAnswer> answer_compact(const Question& question,
                                                    const CompactOptions& options);

}  // namespace meseta::planning
