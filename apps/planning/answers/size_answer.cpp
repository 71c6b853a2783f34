#include "planning/answers/size_answer.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/try.hpp"
#include "planning/answers/replay_answer.hpp"
#include "planning/questions/size_search.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

struct SizeFigures {
  const Setting& setting;
  const std::vector<Goal>& goals;
  const std::map<std::int64_t, SizeSearch::Tried>& tried;
  std::optional<std::int64_t> found;
  double share = 0;  // The fraction of the seeds that must meet the goals.
  std::int64_t bound = 0;

  [[nodiscard]] bool proven() const { return bound == found.value_or(setting.range().last() + 1); }

  // Returns the index of the value that was found, or the last index of the range if no value meets
  // the goals. All seeds have been run with this value.
  [[nodiscard]] std::int64_t shown() const { return found.value_or(setting.range().last()); }
  [[nodiscard]] const GoalRuns& runs() const { return tried.at(shown()).runs; }
  // Returns the runs of the value just before the found value, or null if there are no such runs.
  [[nodiscard]] const GoalRuns* previous_runs() const {
    if (found.value_or(0) == 0) return nullptr;
    const GoalRuns& runs = tried.at(*found - 1).runs;
    return runs.all.empty() ? nullptr : &runs;
  }
  // Returns the index of the goal that the fewest runs meet. It counts the runs in previous_runs(),
  // or in runs() if previous_runs() is null.
  [[nodiscard]] std::size_t deciding_goal() const {
    const GoalRuns& short_of = previous_runs() != nullptr ? *previous_runs() : runs();
    std::size_t worst = 0;
    for (std::size_t i = 1; i < goals.size(); ++i) {
      if (short_of.met(i) < short_of.met(worst)) worst = i;
    }
    return worst;
  }
  [[nodiscard]] std::uint64_t run_count() const {
    std::uint64_t count = 0;
    for (const auto& [index, one] : tried) count += one.runs.all.size();
    return count;
  }
};

// Returns a clause `, because ...` if the goal was missed for a reason other than its measured
// value. Otherwise returns an empty string.
std::string miss_reason_clause(const GoalRuns& runs, std::size_t goal) {
  const std::string reason = runs.miss_reason(goal);
  return reason.empty() ? "" : ", because " + reason;
}

// Returns a table cell with the mean measured value of the goal. If the goal was missed for a
// reason other than this value, the reason follows in parentheses.
std::string mean_with_reason(const GoalRuns& runs, std::size_t goal) {
  const std::string reason = runs.miss_reason(goal);
  return runs.value_text(goal) + (reason.empty() ? "" : " (" + reason + ")");
}

std::string sentence_of_size(const SizeFigures& figures) {
  const Setting& setting = figures.setting;
  const ValueRange& range = setting.range();
  const GoalRuns& runs = figures.runs();
  const std::string seeds = runs.of_all(runs.good()) + " seeds meet the goals";
  if (!figures.found) {
    return "No value of " + setting.name() + " from " + range.text(range.min) + " to " +
           range.text(range.max) + " is enough: with " + setting.text(figures.shown()) + ", " +
           seeds + ", and '" + figures.goals[figures.deciding_goal()].expr +
           "' is missed most often" + miss_reason_clause(runs, figures.deciding_goal()) + ".";
  }
  std::string text = "The " + std::string(setting.largest() ? "largest" : "smallest") +
                     (figures.proven() ? " value" : " value found") + " that meets the goals is " +
                     setting.assignment(*figures.found) + ": ";
  if (setting.counts_agents() && !setting.largest()) {
    const std::uint32_t agents = figures.tried.at(*figures.found).agents;
    text = counted(agents, "agent") + (agents == 1 ? " is" : " are") +
           (figures.proven() ? " needed" : " enough") + " in total, with " +
           setting.assignment(*figures.found) + ": ";
  }
  text += seeds;
  if (const GoalRuns* const before = figures.previous_runs()) {
    text += "; with " + setting.text(*figures.found - 1) + ", only " +
            before->of_all(before->good()) + " do" +
            miss_reason_clause(*before, figures.deciding_goal());
  }
  return text + ".";
}

std::string certainty_of_size(const SizeFigures& figures) {
  const GoalRuns& runs = figures.runs();
  std::string text = runs.gives_confidence() ? "With " + figures.setting.text(figures.shown()) +
                                                   ", the chance that a seed meets the goals is " +
                                                   runs.share_interval() + ", with 95 % confidence."
                                             : runs.confidence_text();
  if (figures.found && runs.gives_confidence() && figures.share < 1 &&
      runs.share().low < figures.share) {
    // If all n seeds succeed, the lower end of the 95 % Clopper-Pearson interval is the n-th root
    // of 0.025. Solve this for the n at which the lower end reaches the required share.
    const auto seeds =
        static_cast<std::uint64_t>(std::ceil(std::log(0.025) / std::log(figures.share)));
    text += " Showing a " + percent_text(figures.share) +
            " chance of meeting the goals requires at least " + counted(seeds, "seed") +
            ", all of which meet them.";
  }
  text += " The search took " + counted(figures.run_count(), "run") + ".";
  const bool largest = figures.setting.largest();
  if (figures.proven()) {
    return text + " Each " + (largest ? "higher" : "lower") +
           " value in the range missed the goals.";
  }
  return text + " It assumes that a " + (largest ? "lower" : "higher") +
         " value never makes the goals harder to meet. Without that assumption, the " +
         (largest ? "upper" : "lower") + " bound is " + figures.setting.text(figures.bound) +
         "; --prove tries each value from there.";
}

// Adds the warning of a run that missed the deciding goal to the notes. The warning can name the
// cause, such as a job that is too large for the cluster.
void add_warning_of_miss(const SizeFigures& figures, Answer& answer) {
  const std::int64_t index =
      figures.previous_runs() != nullptr ? figures.shown() - 1 : figures.shown();
  for (const GoalRun& run : figures.tried.at(index).runs.all) {
    if (run.goals[figures.deciding_goal()].reason.empty() || run.warning.empty()) continue;
    answer.notes.push_back("With " + figures.setting.text(index) + ": " + run.warning + ".");
    return;
  }
}

void add_size_notes(const SizeFigures& figures, Answer& answer) {
  const Setting& setting = figures.setting;
  if (figures.found == 0 && setting.value(0) > 0) {
    answer.notes.push_back(setting.text(0) + " is the end of the range; change " +
                           (setting.largest() ? "--max" : "--min") + " to look beyond it.");
  }
  if (!figures.found) {
    answer.notes.push_back(std::string("Change ") + (setting.largest() ? "--min" : "--max") +
                           ", or check whether the goal depends on this setting.");
  }
  if (figures.found > 0 && figures.previous_runs() == nullptr) {
    answer.notes.push_back(
        "With " + setting.text(*figures.found - 1) +
        " the scenario is invalid: " + figures.tried.at(*figures.found - 1).invalid);
  }
  std::map<std::uint64_t, std::int64_t> good_since;
  std::string doubt;
  for (const auto& [index, one] : figures.tried) {
    for (const GoalRun& run : one.runs.all) {
      if (run.good()) good_since.emplace(run.seed, index);
      if (run.good() || !good_since.contains(run.seed)) continue;
      doubt = "Seed " + std::to_string(run.seed) + " meets the goals with " +
              setting.text(good_since[run.seed]) + " but not with " + setting.text(index) +
              ", which contradicts the search's assumption. Values near the answer can be better "
              "or worse by chance.";
    }
    if (answer.status != Violated && !one.runs.violation_note().empty()) {
      answer.notes.push_back("With " + setting.text(index) + ": " + one.runs.violation_note());
      answer.status = Violated;
    }
  }
  if (!doubt.empty()) answer.notes.push_back(doubt);
}

// Returns the indices of the setting's values that were simulated, ordered from the lowest value to
// the highest.
std::vector<std::int64_t> indices_by_value(const SizeFigures& figures) {
  std::vector<std::int64_t> indices;
  for (const auto& [index, one] : figures.tried) {
    if (!one.runs.all.empty()) indices.push_back(index);
  }
  if (figures.setting.largest()) std::ranges::reverse(indices);
  return indices;
}

PageChart chart_of_goal(const SizeFigures& figures, std::size_t which) {
  const Goal& goal = figures.goals[which];
  const Measure& measure = figures.runs().all.front().goals[which].measure;
  using enum PageChart::Unit;
  PageChart chart{.title = goal.expr,
                  .unit = measure.is_span()                         ? Seconds
                          : measure.unit == Measure::Unit::Fraction ? Fraction
                                                                    : Number,
                  .steps_title = figures.setting.name(),
                  .series = {{.name = goal.path + ", mean of the runs"}},
                  .goal = static_cast<double>(goal.bound) /
                          (measure.is_span() ? 1e9 : std::pow(10.0, goal.decimals))};
  for (const std::int64_t index : indices_by_value(figures)) {
    chart.steps.push_back(figures.setting.text(index));
    chart.positions.push_back(figures.setting.range().number(figures.setting.value(index)));
    const auto value = figures.tried.at(index).runs.value(which);
    chart.series[0].points.push_back(value ? value->point() : PageChart::Point{});
  }
  return chart;
}

Answer answer_of_size(const SizeFigures& figures) {
  const Setting& setting = figures.setting;
  const GoalRuns& runs = figures.runs();
  Answer answer{.question = "size",
                .sentence = sentence_of_size(figures),
                .certainty = certainty_of_size(figures),
                .status = figures.found ? Met : Missed};
  answer.headlines = {
      {setting.name(), figures.found ? setting.text(*figures.found) : "none is enough", ""},
      {"Seeds that meet the goals", runs.of_all(runs.good()),
       runs.gives_confidence() ? "chance: " + runs.share_interval() : "no confidence is claimed"}};
  if (setting.counts_agents() && figures.found) {
    answer.headlines[0].note =
        counted(figures.tried.at(*figures.found).agents, "agent") + " in total";
  }
  add_warning_of_miss(figures, answer);
  add_size_notes(figures, answer);

  const std::size_t deciding = figures.deciding_goal();
  Answer::Table goals{.title = "Goals with " + setting.text(figures.shown()),
                      .rows = {{"goal", "mean", "met"}}};
  for (std::size_t i = 0; i < figures.goals.size(); ++i) {
    goals.rows.push_back(
        {figures.goals[i].expr, mean_with_reason(runs, i), runs.of_all(runs.met(i))});
    (i == deciding ? answer.charts : answer.more_charts).push_back(chart_of_goal(figures, i));
  }
  Answer::Table values{.title = "Values that were tried",
                       .rows = {{setting.name(), "good runs", figures.goals[deciding].expr}}};
  PageChart shares{.kind = PageChart::Kind::Bars,
                   .title = "Seeds that meet all goals",
                   .unit = PageChart::Unit::Fraction,
                   .steps_title = setting.name(),
                   .series = {{.name = "share of the seeds"}},
                   .goal = figures.share};
  for (const std::int64_t index : indices_by_value(figures)) {
    const GoalRuns& some = figures.tried.at(index).runs;
    values.rows.push_back(
        {setting.text(index), some.of_all(some.good()), mean_with_reason(some, deciding)});
    // Chart only values that ran with all seeds. The search tries the hardest seeds first, so the
    // success rate of a subset would be misleading.
    if (some.all.size() < runs.all.size()) continue;
    shares.steps.push_back(setting.text(index));
    shares.series[0].points.push_back(some.share());
  }
  answer.tables = {goals, values};
  answer.charts.push_back(shares);
  return answer;
}

void write_size(JsonWriter& json, const SizeFigures& figures) {
  const Setting& setting = figures.setting;
  const ValueRange& range = setting.range();
  json.key("setting").text(setting.name());
  json.key("min").text(range.text(range.min));
  json.key("max").text(range.text(range.max));
  json.key("step").text(range.text(range.step));
  write_decimal(json.key("share"), figures.share);
  const auto write_value = [&](std::int64_t index) {
    json.key("value").text(setting.text(index));
    json.key("number").raw(decimal(setting.value(index), range.kind == ValueRange::Kind::Span ? 9
                                                         : range.kind == ValueRange::Kind::Share
                                                             ? 6
                                                             : 3));
    json.key("agents").number(figures.tried.at(index).agents);
    figures.tried.at(index).runs.write(json, figures.goals);
  };
  json.key("found").boolean(figures.found.has_value());
  if (figures.found) write_value(*figures.found);
  json.key("bound");
  figures.bound > range.last() ? json.null() : json.text(setting.text(figures.bound));
  json.key("proven").boolean(figures.proven());
  json.key("runs_total").number(figures.run_count());
  json.key("tried").open_array();
  for (const std::int64_t index : indices_by_value(figures)) {
    json.open_object();
    write_value(index);
    json.close();
  }
  json.close();
}

}  // namespace

Result<RenderedAnswer> answer_size(const Question& question, const Setting& setting,
                                   const SizeOptions& options) {
  const std::uint64_t share = options.share_per_million;
  SizeSearch search(question, setting, (share * question.seeds.count() + 999'999) / 1'000'000);
  auto found = search.run();
  TRY(found);
  if (options.prove) {
    TRY(search.prove());
    if (search.bound() <= setting.range().last()) *found = search.bound();
  }
  const SizeFigures figures{
      setting,       question.plan.goals, search.tried(), *found, static_cast<double>(share) / 1e6,
      search.bound()};
  return render_with_replay(
      question, answer_of_size(figures), figures.found ? &figures.runs() : nullptr,
      [&](JsonWriter& json) { write_size(json, figures); },
      [&](const Question& other) { return answer_size(other, setting, options); });
}

}  // namespace meseta::planning
