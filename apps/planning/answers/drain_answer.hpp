// The answer of `meseta plan drain` is what happens to the tasks and the goals without some agents.
#pragma once

#include <vector>

#include "planning/answers/answer.hpp"
#include "planning/answers/state_source.hpp"

namespace meseta::planning {

struct DrainOptions {
  std::vector<bool> removed;  // By agent. Some are, but not all.
  bool skip_goals = false;
};

[[nodiscard]] Result<RenderedAnswer> answer_drain(const Question& question, StateSource source,
                                                  const DrainOptions& options);

}  // namespace meseta::planning
