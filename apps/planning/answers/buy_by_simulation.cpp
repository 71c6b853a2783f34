// `meseta plan buy` for a scenario with goals.

#include <algorithm>

#include "engine/base/try.hpp"
#include "planning/answers/buy_answer.hpp"
#include "planning/answers/replay_answer.hpp"
#include "planning/money/money_text.hpp"
#include "planning/search/goal_mix_search.hpp"
#include "planning/search/purchase.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

Answer answer_of_simulated_mix(const Question& question, const BoughtMix& bought,
                               const GoalMixSearch::Found& found) {
  const std::string& currency = bought.scenario.currency;
  const std::vector<Goal>& goals = question.plan.goals;
  Answer answer = bought.answer("meets the goals");
  answer.sentence += ".";
  answer.certainty = "The search simulated " + with_separators(found.tried.size()) +
                     (found.tried.size() == 1 ? " mix." : " mixes.") + bought.bound_text();
  if (found.mix) {
    if (found.assumed_bound > found.bound) {
      answer.certainty += " If more agents never make the goals harder to meet, it is " +
                          monthly_text(found.assumed_bound, currency) + ".";
    }
    const GoalRuns& runs = found.tried.at(*found.mix);
    answer.certainty += " With this mix " + runs.of_all(runs.good()) +
                        " seeds meet the goals. The chance for another seed is " +
                        runs.share_interval() + ", with 95 % confidence.";
    Answer::Table& table = answer.tables.emplace_back(
        Answer::Table{.title = "Goals with this mix", .rows = {{"goal", "mean", "met"}}});
    for (std::size_t i = 0; i < goals.size(); ++i)
      table.rows.push_back({goals[i].expr, runs.value_text(i), runs.of_all(runs.met(i))});
  }
  if (!bought.proven()) answer.notes.emplace_back("Raise --mixes-max to search on.");
  answer.notes.emplace_back(bought.scenario.faults.empty()
                                ? "The scenario has no faults, so no room is kept for a failure."
                                : "Only the faults of the scenario count. A mix can avoid a class "
                                  "or a domain that they name.");
  std::multimap<Int128, const Mix*, std::greater<>> missed;
  for (const auto& [mix, runs] : found.tried) {
    const Int128 price = bought.choice.price_of(mix);
    if (!found.mix || price < bought.choice.price_of(*found.mix)) missed.emplace(price, &mix);
    if (answer.status == Violated || runs.violation_note().empty()) continue;
    answer.notes.push_back("With " + bought.text_of(mix) + ": " + runs.violation_note());
    answer.status = Violated;
  }
  Answer::Table table{.title = "Mixes that miss the goals",
                      .left = 2,
                      .rows = {{"mix", "missed most", "mean", "price a month"}}};
  for (const auto& one : missed) {
    const GoalRuns& runs = found.tried.at(*one.second);
    std::size_t worst = 0;
    for (std::size_t i = 1; i < goals.size(); ++i)
      worst = runs.met(i) < runs.met(worst) ? i : worst;
    table.add([&] {
      return std::vector{bought.text_of(*one.second), goals[worst].expr, runs.value_text(worst),
                         money_text(one.first, currency)};
    });
  }
  answer.tables.push_back(table);
  return answer;
}

}  // namespace

Result<RenderedAnswer> buy_by_simulation(const Question& question,
                                         const SimulatedBuyOptions& options) {
  const Covering choice = choice_of_classes(question.plan.scenario);
  const auto found =
      GoalMixSearch(question, choice,
                    {(options.share_per_million * question.seeds.count() + 999'999) / 1'000'000,
                     options.mixes_max})
          .run();
  TRY(found);
  const BoughtMix bought{question.plan.scenario, choice, found->mix, found->bound};
  return render_with_replay(
      question, answer_of_simulated_mix(question, bought, *found),
      found->mix ? &found->tried.at(*found->mix) : nullptr,
      [&](JsonWriter& json) {
        json.key("method").text("simulation");
        bought.write(json);
        if (found->mix) {
          write_money(json.key("assumed_bound"), found->assumed_bound);
          found->tried.at(*found->mix).write(json, question.plan.goals);
        }
        json.key("tried").open_array();
        for (const auto& [mix, runs] : found->tried) {
          json.open_object();
          bought.write(json, mix);
          runs.write(json, question.plan.goals);
          json.close();
        }
        json.close();
      },
      [&](const Question& other) { return buy_by_simulation(other, options); });
}

}  // namespace meseta::planning
