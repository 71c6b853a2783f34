#include "planning/answers/replay_answer.hpp"

#include <utility>

#include "model/results/account_text.hpp"
#include "planning/run/replay_error.hpp"

namespace meseta::planning {

RenderedAnswer render_with_replay(const Question& question, Answer answer, const GoalRuns* proposed,
                                  const std::function<void(JsonWriter&)>& figures) {
  const RunPlan& plan = question.plan;
  const ReplayError replay =
      replays_imported_log(plan.scenario) ? measure_replay(plan.scenario_path) : ReplayError{};
  if (replay.jobs == 0) return render_answer(question, std::move(answer), figures);
  answer.certainty = replay_sentence(replay) + " " + answer.certainty;
  bool recommended = proposed != nullptr;
  if (proposed != nullptr) {
    // With --set, as for more load, the effect is that of the answer alone.
    Duration effect = Duration{} - GoalRun::of(plan, question.seeds.first).job_wait;
    for (const GoalRun& run : proposed->all) {
      if (run.seed == question.seeds.first) effect = effect + run.job_wait;
    }
    recommended = !hides_effect(replay, effect);
    if (!recommended) {
      answer.notes.insert(answer.notes.begin(), "In the simulation only: " + answer.sentence);
      answer.sentence = hidden_effect_sentence(replay, effect);
      answer.headlines.clear();
    }
  }
  answer.headlines.push_back({"Error of the replay", to_text(replay.error),
                              "recorded mean wait: " + to_text(replay.recorded)});
  return render_answer(question, std::move(answer), [&](JsonWriter& json) {
    figures(json);
    write_replay(replay, json);
    json.key("recommended").boolean(recommended);
  });
}

}  // namespace meseta::planning
