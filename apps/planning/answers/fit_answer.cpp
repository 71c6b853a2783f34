#include "planning/answers/fit_answer.hpp"

#include <algorithm>
#include <map>
#include <memory>

#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "planning/answers/concerned_tasks.hpp"
#include "planning/answers/fit_sample.hpp"
#include "planning/answers/likely_answer.hpp"
#include "planning/answers/move_list.hpp"
#include "planning/questions/estimate.hpp"
#include "text/page_values.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kChartedDomainsMax = 15;

struct FitFigures {
  struct Domain {
    const FailureDomains::Domain* domain;
    Estimate lost;
    Estimate unplaced;
    Estimate free_copies;
    Estimate fit;
    std::string limit;
    bool counted;
    Estimate held_back;

    [[nodiscard]] bool is_estimated() const { return !counted && fit.max > 0; }
  };

  Estimate now;
  std::string limit;
  std::vector<std::pair<std::string, Estimate>> bounds;
  // The number of copies that fit after the loss of the worst failure domain. The worst domain is
  // chosen separately for each seed.
  Estimate after;
  // The figures for each failure domain, with the most harmful loss first.
  std::vector<Domain> domains;
  Estimate without_preemption;
  Estimate after_waiting;
  // The sample whose details are listed. This is the sample of the first seed or, with
  // kube-scheduler, the first sample in which the most copies fit.
  FitSample shown;

  struct Likely {
    std::uint64_t seeds = 0;
    // `best_now`, `best_after` and `best_unplaced` are the best results that the best packing or
    // any seed achieved.
    std::uint64_t best_now = 0;
    std::uint64_t best_after = UINT64_MAX;
    std::uint64_t best_unplaced = 0;
    bool moves = false;  // True if the loss of some failure domain moves a task to another agent.
    std::vector<ImportLoss> losses;
  };
  std::optional<Likely> likely;
};

template <class Get>
std::string commonest_limit(const std::vector<FitSample>& samples, Get get) {
  std::map<std::string, std::size_t> seeds;
  for (const FitSample& sample : samples) ++seeds[get(sample)];
  return std::ranges::max_element(seeds, {}, [](const auto& one) { return one.second; })->first;
}

FitFigures figures_of_fit(std::vector<FitSample> samples, const FailureDomains& domains,
                          bool outcomes) {
  const auto estimate = [&](auto get) { return Estimate::of(samples, get, outcomes); };
  FitFigures figures{
      .now = estimate([](const FitSample& one) { return one.now.tasks; }),
      .limit = commonest_limit(samples, [](const FitSample& one) { return one.now.limit; }),
      .after = estimate([](const FitSample& one) {
        return std::ranges::min(one.losses, {}, &FitLoss::fit).fit();
      })};
  // A bound can be missing from some samples. For example, a quota guarantee does not limit the
  // count in a seed in which the guarantee is already used up.
  std::map<std::string, std::vector<double>> bounds;
  for (const FitSample& sample : samples) {
    for (const FitCount::Bound& bound : sample.now.bounds) {
      bounds[bound.name].push_back(static_cast<double>(bound.tasks));
    }
  }
  for (const auto& [name, values] : bounds) figures.bounds.emplace_back(name, Estimate::of(values));
  for (std::size_t i = 0; i < domains.list.size(); ++i) {
    const auto figure = [&](auto field) {
      return estimate([&](const FitSample& one) { return std::invoke(field, one.losses[i]); });
    };
    figures.domains.push_back(
        {&domains.list[i], figure(&FitLoss::lost), figure(&FitLoss::unplaced),
         figure(&FitLoss::free_copies), figure(&FitLoss::fit),
         commonest_limit(samples, [i](const FitSample& one) { return one.losses[i].limit; }),
         std::ranges::all_of(samples, [i](const FitSample& one) { return one.losses[i].counted; }),
         figure(&FitLoss::held_back)});
  }
  std::ranges::stable_sort(figures.domains, {}, [](const FitFigures::Domain& one) {
    return std::pair(-one.unplaced.mean, one.fit.mean);
  });
  figures.without_preemption = estimate(std::mem_fn(&FitSample::without_preemption));
  figures.after_waiting = estimate(std::mem_fn(&FitSample::after_waiting));
  figures.shown = std::move(samples.front());
  return figures;
}

FitFigures figures_of_likely_fit(ClusterState& state, const WantedTask& task,
                                 const FailureDomains& domains, const SchedulerSeeds& seeds) {
  std::vector<FitSample> samples = sample_likely_fit(state, task, domains, seeds);
  const auto count_now = [](const FitSample& one) { return one.now.tasks; };
  ConcernedTasks concerned(state);
  concerned.add_running();
  concerned.add_role(task.role);
  FitFigures::Likely likely{.seeds = samples.size() - 1,
                            .best_now = std::ranges::max_element(samples, {}, count_now)->now.tasks,
                            .losses = concerned.losses(false)};
  for (std::size_t i = 0; i < domains.list.size(); ++i) {
    std::uint64_t fit = 0;
    std::uint64_t unplaced = UINT64_MAX;
    for (const FitSample& one : samples) {
      fit = std::max(fit, one.losses[i].fit());
      unplaced = std::min(unplaced, one.losses[i].unplaced);
      likely.moves = likely.moves || one.losses[i].moved > 0;
    }
    likely.best_after = std::min(likely.best_after, fit);
    likely.best_unplaced = std::max(likely.best_unplaced, unplaced);
  }
  samples.pop_back();
  std::ranges::stable_sort(samples, std::greater<>(), count_now);
  FitFigures figures = figures_of_fit(std::move(samples), domains, true);
  figures.likely = std::move(likely);
  return figures;
}

// Returns a sentence that says how much better the best packing does than kube-scheduler's likely
// result. Returns an empty string if the best packing is no better.
std::string bound_of_fit(const FitFigures& figures) {
  const FitFigures::Likely& bound = *figures.likely;
  std::vector<std::string> gains;
  if (static_cast<double>(bound.best_now) > *figures.now.likely)
    gains.push_back("has room for " + with_separators(bound.best_now) + " now");
  if (static_cast<double>(bound.best_after) > *figures.after.likely) {
    gains.push_back("has room for " + with_separators(bound.best_after) + " after a loss");
  } else if (static_cast<double>(bound.best_unplaced) < *figures.domains.front().unplaced.likely) {
    gains.push_back("leaves " + with_separators(bound.best_unplaced) + " without room");
  }
  return gains.empty() ? "" : " The best packing found " + join_texts(gains, ", and ") + ".";
}

std::string sentence_of_fit(const FitFigures& figures, const FailureDomains& domains) {
  const FitFigures::Domain& worst = figures.domains.front();
  const Estimate& now = figures.now;
  std::string text = now.max == 0 ? "No more tasks" : now.words("more task");
  if (figures.shown.cut_short) text = "At least " + text;
  text += now.is_one() ? " fits now" : " fit now";
  if (figures.without_preemption.mean < now.mean)
    text += " by preemption (" + figures.without_preemption.text() + " without)";
  if (figures.shown.depends_on_order && now.max > 0 && !figures.likely)
    text += " in the order tried";
  if (!figures.shown.cut_short) text += ", limited by " + limit_in_words(figures.limit);
  if (figures.shown.has_rules && figures.after_waiting.mean < now.mean)
    text += ", or " + figures.after_waiting.text() + " if the waiting tasks are placed first";
  text += "; after the loss of the worst " + domains.noun + ", " + worst.domain->name + ", ";
  const Estimate& after = figures.after;
  text += (after.max == 0 ? "none" : after.words("task")) +
          (after.max == 0 || after.is_one() ? " fits" : " fit");
  if (worst.unplaced.max > 0)
    text += ", and there is no room for " + worst.unplaced.words("running task");
  if (worst.held_back.max > 0)
    text +=
        " (" + worst.held_back.text() + " of them can be placed once the lost agents are deleted)";
  return text + "." + (figures.likely ? bound_of_fit(figures) : "");
}

Answer answer_of_fit(const FitFigures& figures, const FailureDomains& domains) {
  const FitFigures::Domain& worst = figures.domains.front();
  Answer answer{.question = "fit", .sentence = sentence_of_fit(figures, domains)};
  answer.headlines = {
      {"More tasks now", figures.now.text(), "limited by " + limit_in_words(figures.limit)},
      {"After the loss of any one " + domains.noun, figures.after.text(),
       "the worst is " + worst.domain->name},
      {"Running tasks without room", worst.unplaced.text(), "without " + worst.domain->name}};

  Answer::Table bounds{.title = "Tasks that fit now", .rows = {{"counting only", "tasks"}}};
  PageChart by_bound{.kind = PageChart::Kind::Bars,
                     .title = "Tasks that fit now under each limit alone",
                     .series = {{.name = "tasks"}}};
  auto all = figures.bounds;
  all.emplace_back("all together", figures.now);
  for (const auto& [name, tasks] : all) {
    bounds.rows.push_back({name, tasks.text()});
    by_bound.steps.push_back(name);
    by_bound.series[0].points.push_back(tasks.point());
  }

  Answer::Table losses{
      .title = "After the loss of one " + domains.noun + ", the worst first",
      .left = 2,
      .rows = {{domains.noun, "limited by", "agents", "its tasks", "without room", "more fit"}}};
  PageChart by_loss{.kind = PageChart::Kind::Bars,
                    .title = "More tasks that fit after the loss of one " + domains.noun,
                    .steps_title = "lost " + domains.noun + ", the worst first",
                    .steps = {"none"},
                    .series = {{"more tasks that fit", {figures.now.point()}},
                               {"running tasks without room", {{.value = 0}}}}};
  for (const FitFigures::Domain& one : figures.domains) {
    losses.add([&]() -> std::vector<std::string> {
      return {one.domain->name,
              one.limit,
              with_separators(one.domain->agents.size()),
              one.lost.text(),
              one.unplaced.text(),
              (one.is_estimated() ? "about " : "") + one.fit.text()};
    });
    if (by_loss.steps.size() > kChartedDomainsMax) continue;
    by_loss.steps.push_back(one.domain->name);
    by_loss.series[0].points.push_back(one.fit.point());
    by_loss.series[1].points.push_back(one.unplaced.point());
  }
  if (worst.unplaced.max == 0) by_loss.series.pop_back();
  answer.tables = {bounds, losses};
  answer.charts = {by_loss, by_bound};
  if (domains.alone > 0) {
    answer.notes.push_back("Agents without a " + domains.noun +
                           " fail one by one: " + with_separators(domains.alone) + " of them.");
  }
  return answer;
}

void add_rules_to_fit(const FitFigures& figures, const FailureDomains& domains, Answer& answer) {
  const FitSample& shown = figures.shown;
  const std::string seed = answer.simulated ? ", with the first seed" : "";
  Answer::Table stops{.title = "What blocks one more task" + seed,
                      .rows = {{"obstacle", "agents"}}};
  for (const UnfitCount& one : shown.unfit_reasons)
    stops.rows.push_back({one.text, with_separators(one.agents)});
  answer.tables.insert(answer.tables.begin() + 1,
                       {stops, shown.victims.table("Victims without a place" + seed, false),
                        shown.victims.table("Victims that move" + seed, true)});
  if (!shown.victims.all.empty()) {
    answer.headlines.push_back({"Without preemption", figures.without_preemption.text(), ""});
    answer.notes.push_back("The new tasks preempt " + counted(shown.victims.all.size(), "task") +
                           ", and there is no other place for " +
                           with_separators(shown.victims.unplaced) + " of them.");
  }
  if (shown.victims.unplaced > 0)
    answer.sentence +=
        " There is no place for " + counted(shown.victims.unplaced, "victim") + seed + ".";
  shown.victims.note_budgets(answer);
  if (shown.depends_on_order && !figures.likely) {
    answer.certainty +=
        " Where one copy is placed determines where the next can go, so a scheduler may fit more "
        "or fewer.";
  }
  if (shown.spreads) {
    answer.notes.emplace_back(
        "Lost agents still count in spread rules, as failed nodes do until they are deleted.");
  }
  const auto guessed = static_cast<std::uint64_t>(
      std::ranges::count_if(figures.domains, &FitFigures::Domain::is_estimated));
  if (guessed == 0) return;
  answer.certainty += " For the loss of the " + counted(guessed, "smallest " + domains.noun) +
                      ", the number of new tasks is an estimate that can be too high.";
}

void write_fit_placements(JsonWriter& json, const FitFigures& figures) {
  figures.without_preemption.write(json.key("fit_without_preemption"));
  figures.after_waiting.write(json.key("fit_after_waiting"));
  const FitSample& shown = figures.shown;
  json.key("order_decides").boolean(shown.depends_on_order);
  if (figures.likely) {
    json.key("best_packing").open_object(JsonWriter::Shape::Flat);
    json.key("fit_now").number(figures.likely->best_now);
    json.key("fit_after_loss").number(figures.likely->best_after);
    json.key("unplaced").number(figures.likely->best_unplaced);
    json.close();
  }
  if (!shown.has_rules) return;
  write_unfit_reasons(json.key("stopped_by"), shown.unfit_reasons);
  json.key("placements").open_array();
  for (const FitStep& step : shown.steps) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("to").text(step.to);
    json.key("count").number(step.count);
    write_name_list(json.key("victims"), step.victims);
    json.close();
  }
  json.close();
  shown.victims.write(json.key("victims"));
}

void write_fit(JsonWriter& json, const WantedTask& task, const FitFigures& figures,
               const FailureDomains& domains) {
  json.key("task").open_object(JsonWriter::Shape::Flat);
  json.key("resources").text(to_string(task.needs.resources));
  json.key("cards").number(task.needs.cards);
  json.key("models").open_array(JsonWriter::Shape::Flat);
  for (const std::string& model : task.models) json.text(model);
  json.close();
  json.key("role").text(task.role);
  json.close();
  figures.now.write(json.key("fit_now"));
  json.key("limited_by").text(figures.limit);
  json.key("bounds").open_object();
  for (const auto& [name, tasks] : figures.bounds) tasks.write(json.key(name));
  json.close();
  json.key("failure_domain").text(domains.kind);
  figures.after.write(json.key("fit_after_loss"));
  json.key("worst_domain").text(figures.domains.front().domain->name);
  json.key("domains").open_array();
  for (const FitFigures::Domain& one : figures.domains) {
    json.open_object();
    json.key("name").text(one.domain->name);
    json.key("agents").number(one.domain->agents.size());
    one.lost.write(json.key("tasks"));
    one.unplaced.write(json.key("unplaced"));
    if (figures.likely) one.held_back.write(json.key("held_back"));
    one.fit.write(json.key("fit"));
    one.free_copies.write(json.key("room"));
    json.key("limited_by").text(one.limit);
    if (!one.counted) json.key("estimated").boolean(true);
    json.close();
  }
  json.close();
}

}  // namespace

Result<CopiesAnswer> count_copies(StateSource source, const WantedTask& task,
                                  const FailureDomains& domains,
                                  const std::function<void(ClusterState&)>& prepare) {
  const auto figures = std::make_shared<FitFigures>();
  if (const auto seeds = scheduler_seeds(source)) {
    auto state = source.first();
    TRY(state);
    if (prepare) prepare(*state);
    *figures = figures_of_likely_fit(*state, task, domains, *seeds);
  } else {
    auto samples = source.each<FitSample>([&](ClusterState& state) {
      if (prepare) prepare(state);
      return sample_fit(state, task, domains);
    });
    TRY(samples);
    *figures = figures_of_fit(*std::move(samples), domains, false);
  }
  const std::optional<FitFigures::Likely>& likely = figures->likely;
  Answer answer = answer_of_fit(*figures, domains);
  const bool exact =
      !figures->shown.depends_on_order && !figures->shown.cut_short && !(likely && likely->moves) &&
      std::ranges::none_of(figures->domains, &FitFigures::Domain::is_estimated) &&
      (!figures->shown.has_rules || figures->after_waiting.mean == figures->now.mean);
  source.describe(answer, {.exact = exact, .preempts = true});
  if (likely) {
    answer.import_losses = likely->losses;
    describe_scheduler(source.question().plan.scenario, likely->seeds, answer, true);
  } else {
    answer.certainty +=
        " After a loss, the lost tasks are placed on the fullest agents that can hold them. "
        "Another placement may leave more or less free capacity.";
  }
  if (figures->after_waiting.mean != figures->now.mean) {
    answer.notes.push_back("If the waiting tasks are placed first, there is room for " +
                           figures->after_waiting.words("more task") + ".");
  }
  if (figures->shown.has_rules) add_rules_to_fit(*figures, domains, answer);
  return CopiesAnswer{std::move(answer), [source, task, figures, &domains](JsonWriter& json) {
                        source.write(json);
                        write_fit(json, task, *figures, domains);
                        write_fit_placements(json, *figures);
                      }};
}

Result<RenderedAnswer> answer_fit(const Question& question, const StateSource& source,
                                  const WantedTask& task, const FailureDomains& domains) {
  const auto copies = count_copies(source, task, domains);
  TRY(copies);
  return render_answer(question, copies->answer, copies->write);
}

}  // namespace meseta::planning
