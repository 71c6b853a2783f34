// This file declares the answer of `meseta plan drain`, which says what happens to the tasks and
// the goals if some agents are removed.
#pragma once

#include <vector>

#include "planning/answers/answer.hpp"
#include "planning/answers/state_source.hpp"

namespace meseta::planning {

struct DrainOptions {
  // For each agent, whether it is drained. At least one agent must be drained, and at least one
  // must remain.
  std::vector<bool> removed;
  bool skip_goals = false;
};

[[nodiscard]] Result<RenderedAnswer> answer_drain(const Question& question, StateSource source,
                                                  const DrainOptions& options);

}  // namespace meseta::planning
