// The answer of `meseta plan drain` is what happens to the tasks and the goals without some agents.
#pragma once

#include <vector>

#include "cli/plan/answer.hpp"
#include "cli/plan/state_source.hpp"

namespace meseta::cli::planning {

using namespace meseta::planning;

struct DrainOptions {
  std::vector<bool> removed;  // By agent. Some are, but not all.
  bool skip_goals = false;
};

[[nodiscard]] Result<RenderedAnswer> answer_drain(const Question& question, StateSource source,
                                                  const DrainOptions& options);

}  // namespace meseta::cli::planning
