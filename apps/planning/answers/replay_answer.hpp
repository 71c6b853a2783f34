// This file checks a recommendation that is based on the replay of a recorded job log. The replay's
// wait times differ from the recorded ones, and the recommendation is withdrawn if this error could
// explain it.
#pragma once

#include "planning/answers/answer.hpp"
#include "planning/questions/goal_runs.hpp"

namespace meseta::planning {

using AskAgain = std::function<Result<RenderedAnswer>(const Question&)>;

// Renders the answer like render_answer(), but takes into account how far the replay of a job log
// differs from the recorded wait times. `proposed` holds the runs of the recommended configuration,
// or is null if nothing is recommended. If these runs meet the goals by less than the replay's
// error, `again` is called to repeat the search with goals that are stricter by the error. Pass a
// null `again` if the user, not a search, has chosen the change. Then only the margin to the goals
// is checked.
[[nodiscard]] Result<RenderedAnswer> render_with_replay(
    const Question& question, Answer answer, const GoalRuns* proposed,
    const std::function<void(JsonWriter&)>& figures, const AskAgain& again);

}  // namespace meseta::planning
