#include "planning/answers/replay_answer.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "model/results/account_text.hpp"
#include "planning/run/replay_error.hpp"

namespace meseta::planning {

namespace {

// A goal that sets an upper limit on a wait time for which the job log also has a recorded value.
struct WaitGoal {
  std::size_t index = 0;
  const Goal& goal;
  std::string figure;
  const ReplayError& replay;

  [[nodiscard]] Duration wait(const GoalRun& run) const {
    return Duration{run.goals[index].measure.value};
  }
  // Returns by how much the run's wait time is below the goal's limit. The result is negative if
  // the run exceeds the limit.
  [[nodiscard]] Duration margin(const GoalRun& run) const {
    return Duration{goal.bound} - wait(run);
  }
  [[nodiscard]] std::string against_error(Duration by) const {
    return "'" + goal.expr + "' by only " + to_text(by) +
           ", and the replay differs from the record by " + to_text(replay.error) + ".";
  }
};

std::vector<WaitGoal> wait_goals(const std::vector<Goal>& goals, const WaitErrors& errors) {
  std::vector<WaitGoal> matching;
  for (std::size_t i = 0; i < goals.size(); ++i) {
    const Goal& goal = goals[i];
    if (goal.op != Goal::Op::Less && goal.op != Goal::Op::LessEqual) continue;
    const std::string figure = goal.path + (goal.framework.empty() ? "" : " for " + goal.framework);
    if (const ReplayError* const error = error_of_wait(errors, figure))
      matching.push_back({i, goal, figure, *error});
  }
  return matching;
}

// Returns a sentence that withdraws the recommendation if the given cluster misses each of its
// missed goals by no more than the replay's error. Otherwise returns an empty string.
std::string caveat_on_need(const std::vector<WaitGoal>& goals, const GoalRun& given) {
  auto unexplained = std::ranges::count(given.goals, false, &GoalRun::Value::met);
  std::string doubt;
  for (const WaitGoal& one : goals) {
    const Duration miss = Duration{} - one.margin(given);
    if (miss <= Duration{} || miss > one.replay.error) continue;
    --unexplained;
    doubt = "No recommendation: the given cluster misses " + one.against_error(miss);
    if (one.replay.recorded.ns < one.goal.bound && one.goal.path.starts_with("job_")) {
      doubt += " The record itself meets the goal, with " + to_text(one.replay.recorded) + ".";
    }
  }
  return unexplained == 0 ? doubt : "";
}

// Returns a sentence that withdraws the recommendation if the proposal changes none of the wait
// times in `goals` by more than the replay's error. If `goals` is empty, the mean wait time is
// compared instead. Returns an empty string if the effect is large enough, or if the given cluster
// already meets these goals.
std::string caveat_on_change(const std::vector<WaitGoal>& goals, const ReplayError& mean,
                             const GoalRun& given, const GoalRuns& proposed) {
  const auto met = [&](const WaitGoal& one) { return given.goals[one.index].met; };
  if (!goals.empty() && std::ranges::all_of(goals, met)) return "";
  const auto same_seed = std::ranges::find(proposed.all, given.seed, &GoalRun::seed);
  const GoalRun& run = same_seed == proposed.all.end() ? proposed.all.front() : *same_seed;
  std::string doubt = caveat_on_effect("job_waiting.mean", mean, run.job_wait - given.job_wait);
  for (const WaitGoal& one : goals) {
    doubt = caveat_on_effect(one.figure, one.replay, one.wait(run) - one.wait(given));
    if (doubt.empty()) break;
  }
  return doubt;
}

// Returns a sentence that withdraws the recommendation if a good run meets a goal by less than the
// replay's error, because the real cluster could then miss the goal. Otherwise returns an empty
// string.
std::string caveat_on_margin(const std::vector<WaitGoal>& goals, const GoalRuns& runs) {
  for (const WaitGoal& one : goals) {
    Duration margin = one.replay.error;
    for (const GoalRun& run : runs.all) {
      if (run.good()) margin = std::min(margin, one.margin(run));
    }
    if (margin < one.replay.error)
      return "No recommendation: the simulated answer meets " + one.against_error(margin);
  }
  return "";
}

// Returns the question with the limit of each wait goal reduced by the replay's error. Returns
// nullopt if an error is at least as large as its limit.
std::optional<Question> with_lowered_goals(Question question, const std::vector<WaitGoal>& goals) {
  question.goals_lowered = true;
  for (const WaitGoal& one : goals) {
    Goal& goal = question.plan.goals[one.index];
    goal.bound -= one.replay.error.ns;
    if (goal.bound <= 0) return std::nullopt;
    goal.expr += ", less the error of " + to_text(one.replay.error);
  }
  return question;
}

}  // namespace

Result<RenderedAnswer> render_with_replay(const Question& question, Answer answer,
                                          const GoalRuns* proposed,
                                          const std::function<void(JsonWriter&)>& figures,
                                          const AskAgain& again) {
  const RunPlan& plan = question.plan;
  const MeasuredReplay measured = has_recorded_waits(plan.scenario)
                                      ? measure_replay(plan.scenario_path, plan.scenario)
                                      : MeasuredReplay{};
  const ReplayError& replay = measured.mean;
  if (replay.jobs == 0) return render_answer(question, std::move(answer), figures);
  answer.certainty =
      replay_sentence(replay) +
      (question.goals_lowered ? " The goals were made stricter by the error. " : " ") +
      answer.certainty;
  bool recommended = proposed != nullptr;
  if (proposed != nullptr) {
    const std::vector<WaitGoal> goals = wait_goals(plan.goals, measured.waits);
    // The baseline run `given` includes the user's --set overrides, so it differs from the proposed
    // runs only by the proposed change.
    const GoalRun given = again ? GoalRun::of(plan, question.seeds.first) : GoalRun{};
    std::string doubt = again && !question.goals_lowered ? caveat_on_need(goals, given) : "";
    if (doubt.empty() && !question.goals_lowered) {
      // In a large cluster, one agent changes the wait times very little. So the smallest
      // sufficient size nearly always meets the goals by less than the error, and the search is
      // repeated with stricter goals.
      doubt = caveat_on_margin(goals, *proposed);
      const auto lowered = with_lowered_goals(question, goals);
      if (again && lowered && !doubt.empty()) {
        if (auto safer = again(*lowered); !safer || safer->status != Missed) return safer;
      }
    }
    if (again && doubt.empty()) doubt = caveat_on_change(goals, replay, given, *proposed);
    recommended = doubt.empty();
    if (!recommended) {
      if (answer.facts.empty()) {
        answer.notes.insert(answer.notes.begin(), "In the simulation only: " + answer.sentence);
      } else {
        answer.facts.insert(answer.facts.begin(), {"In the simulation only", answer.sentence});
      }
      answer.sentence = doubt;
      answer.headlines.clear();
    }
  }
  answer.sentence += replay_error_suffix(replay);
  answer.headlines.push_back({"Error of the replay", to_text(replay.error),
                              "recorded mean wait: " + to_text(replay.recorded)});
  return render_answer(question, std::move(answer), [&](JsonWriter& json) {
    figures(json);
    write_replay(replay, json);
    json.key("recommended").boolean(recommended);
  });
}

}  // namespace meseta::planning
