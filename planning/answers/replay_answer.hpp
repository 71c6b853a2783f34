// The replay's part of an answer is what the error of a recorded log leaves of a recommendation.
#pragma once

#include "planning/answers/answer.hpp"
#include "planning/questions/goal_runs.hpp"

namespace meseta::planning {

// What was also tried, and goes further than the proposal.
struct FurtherRuns {
  std::string setting;
  const GoalRuns& runs;
};

// Like render_answer(). `proposed` are the runs of what the answer recommends, or null. If they
// meet the goals too narrowly, a note names the first of `further` that does not.
[[nodiscard]] RenderedAnswer render_with_replay(const Question& question, Answer answer,
                                                const GoalRuns* proposed,
                                                const std::function<void(JsonWriter&)>& figures,
                                                const std::vector<FurtherRuns>& further = {});

}  // namespace meseta::planning
