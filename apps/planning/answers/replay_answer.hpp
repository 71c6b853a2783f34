// The replay's part of an answer is what the error of a recorded log leaves of a recommendation.
#pragma once

#include "planning/answers/answer.hpp"
#include "planning/questions/goal_runs.hpp"

namespace meseta::planning {

using AskAgain = std::function<Result<RenderedAnswer>(const Question&)>;

// Like render_answer(). `proposed` are the runs of what the answer recommends, or null. If they
// meet the goals too narrowly, it asks again with goals that leave room for the error. `again` is
// null if the user has chosen the change, so that only the margin to the goals is in doubt.
[[nodiscard]] Result<RenderedAnswer> render_with_replay(
    const Question& question, Answer answer, const GoalRuns* proposed,
    const std::function<void(JsonWriter&)>& figures, const AskAgain& again);

}  // namespace meseta::planning
