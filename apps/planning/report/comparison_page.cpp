#include "planning/report/comparison_page.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>

#include "model/results/loss_text.hpp"
#include "model/results/money_figures.hpp"
#include "planning/report/course_json.hpp"
#include "planning/report/document.hpp"
#include "planning/report/figure_page.hpp"
#include "planning/report/figure_words.hpp"
#include "planning/report/page_json.hpp"
#include "planning/report/run_answer.hpp"
#include "planning/report/summary_figures.hpp"

namespace meseta::planning {

namespace {

using Runs = std::span<const ComparedRun>;

constexpr std::size_t kChartedFrameworksMax = 24;

std::string policy_label(const ComparedRun& run) {
  return run.name.substr(run.name.rfind('/') + 1);
}

std::optional<double> spread_seconds(const Spread& spread, Duration Spread::*which) {
  if (spread.count == 0) return std::nullopt;
  return static_cast<double>((spread.*which).ns) / 1e9;
}

// Fills `chart` with one bar per run for each entry of `chart.steps`. `value(summary, step)`
// returns the height of a bar.
template <class Value>
PageChart policy_bars(Runs runs, PageChart chart, Value value) {
  chart.kind = PageChart::Kind::Bars;
  for (const ComparedRun& run : runs) {
    chart.series.push_back({.name = policy_label(run)});
    for (std::size_t step = 0; step < chart.steps.size(); ++step) {
      chart.series.back().points.push_back({.value = value(run.summary, step)});
    }
  }
  return chart;
}

bool any_uses_gpus(Runs runs) {
  return std::any_of(runs.begin(), runs.end(), [](const ComparedRun& run) {
    return run.summary.gpu.allocated_max > Fraction{};
  });
}

// Returns a bar chart of one wait statistic for all tasks together, and also for each framework if
// there are 2 to kChartedFrameworksMax frameworks.
PageChart policy_waits(Runs runs, const std::string& title, Duration Spread::*which) {
  PageChart chart{.title = title, .unit = PageChart::Unit::Seconds, .steps = {"All"}};
  const std::vector<FrameworkSummary>& frameworks = runs.front().summary.frameworks_detail;
  if (frameworks.size() > 1 && frameworks.size() <= kChartedFrameworksMax) {
    for (const FrameworkSummary& framework : frameworks) chart.steps.push_back(framework.name);
  }
  return policy_bars(runs, chart, [&](const Summary& run, std::size_t step) {
    return spread_seconds(step == 0 ? run.waiting : run.frameworks_detail[step - 1].waiting, which);
  });
}

std::vector<PageChart> policy_charts(Runs runs, const std::string& noun) {
  std::vector<PageChart> charts{
      policy_waits(runs, "Mean wait of " + noun, &Spread::mean),
      policy_waits(runs, "99th percentile wait of " + noun, &Spread::p99)};
  PageChart use{
      .title = "Resources used", .unit = PageChart::Unit::Fraction, .steps = {"CPUs", "memory"}};
  if (any_uses_gpus(runs)) use.steps.insert(use.steps.end(), {"GPUs", "free GPUs fragmented"});
  charts.push_back(policy_bars(runs, use, [](const Summary& run, std::size_t step) {
    const std::array parts{run.utilization.cpus, run.utilization.mem, run.utilization.gpus,
                           run.gpu.fragmentation};
    return static_cast<double>(parts.at(step).millionths) / 1e6;
  }));
  return charts;
}

void add_preemption_columns(Runs runs, FigurePage::Table& table) {
  auto row = table.rows.begin();
  row->insert(row->end(), {"Preemptions", "Lost work, CPUs", "Lost work, GPUs"});
  for (const ComparedRun& run : runs) {
    const Preemptions& of = run.summary.preemptions;
    ++row;
    row->insert(row->end(), {with_separators(of.tasks), to_text(Measure::fraction(of.cpus)),
                             to_text(Measure::fraction(of.gpus))});
  }
  if (any_uses_gpus(runs)) return;
  for (std::vector<std::string>& cells : table.rows) cells.pop_back();
}

FigurePage::Table policies_table(Runs runs, bool jobs) {
  FigurePage::Table table{
      .title = "Policies",
      .rows = {{"Policy", "Duration", jobs ? "Jobs started" : "Finished", "Wait, mean", "Wait, p99",
                "CPUs used", "Memory used", "GPUs used", "Fragmented"}}};
  for (const ComparedRun& run : runs) {
    const Summary& of = run.summary;
    table.rows.push_back({policy_label(run), to_text(of.simulated),
                          with_separators(jobs ? of.jobs.started : of.tasks.finished),
                          spread_cell(of.waiting, &Spread::mean),
                          spread_cell(of.waiting, &Spread::p99)});
    for (const Fraction part :
         {of.utilization.cpus, of.utilization.mem, of.utilization.gpus, of.gpu.fragmentation}) {
      table.rows.back().push_back(to_text(Measure::fraction(part)));
    }
  }
  if (!any_uses_gpus(runs)) {
    for (std::vector<std::string>& row : table.rows) row.resize(row.size() - 2);
  }
  if (runs.front().summary.preempts) add_preemption_columns(runs, table);
  return table;
}

FigurePage::Table policy_goals_table(Runs runs) {
  FigurePage::Table table{.title = "Goals", .rows = {{"Goal"}}};
  for (const GoalResult& goal : runs.front().summary.goals)
    table.rows.push_back({figure_words(goal.expr)});
  for (const ComparedRun& run : runs) {
    table.rows.front().push_back(policy_label(run));
    for (std::size_t i = 0; i < run.summary.goals.size(); ++i) {
      const GoalResult& goal = run.summary.goals[i];
      table.rows[i + 1].push_back((goal.met ? "met: " : "MISSED: ") + to_text(goal.value));
    }
  }
  return table;
}

// Returns a headline with the lowest `value` among the runs, and the names of all policies that
// reach this value.
template <class Value>
FigurePage::Headline lowest_headline(Runs runs, const std::string& label, Value value) {
  Duration lowest = value(runs.front().summary);
  for (const ComparedRun& run : runs) lowest = std::min(lowest, value(run.summary));
  std::string names;
  for (const ComparedRun& run : runs) {
    if (value(run.summary) == lowest) names += (names.empty() ? "" : ", ") + policy_label(run);
  }
  return {label, to_text(lowest), names};
}

// Returns the headlines of the page. `good` is the subset of `runs` that meets the goals.
std::vector<FigurePage::Headline> policy_headlines(Runs runs, Runs good) {
  using Of = const Summary&;
  std::vector<FigurePage::Headline> headlines{
      {"Policies", with_separators(runs.size()),
       "one run each, with seed " + std::to_string(runs.front().summary.seed)}};
  const auto waits = [](const ComparedRun& run) { return run.summary.waiting.count > 0; };
  if (!good.empty() && std::all_of(good.begin(), good.end(), waits)) {
    const std::string among = good.size() < runs.size() ? " with the goals met" : "";
    headlines.push_back(
        lowest_headline(good, "Lowest mean wait" + among, [](Of run) { return run.waiting.mean; }));
    headlines.push_back(lowest_headline(good, "Lowest 99th percentile wait" + among,
                                        [](Of run) { return run.waiting.p99; }));
  }
  return headlines;
}

std::string policy_answer(Runs runs, Runs good, const std::string& noun) {
  if (good.empty()) return "No policy meets the goals.";
  if (good.size() == 1 && runs.size() > 1)
    return "Only " + policy_label(good.front()) + " meets the goals.";
  std::string text;
  if (good.size() < runs.size()) {
    text = "Of the " + with_separators(good.size()) + " policies that meet the goals, ";
  } else if (!runs.front().summary.goals.empty()) {
    text = "All policies meet the goals, and ";
  }
  const auto same = [&](const ComparedRun& run) {
    return run.summary.waiting.mean == good.front().summary.waiting.mean;
  };
  if (std::all_of(good.begin(), good.end(), same))
    return with_capital(text + noun + " wait equally long with each policy.");
  const auto best = lowest_headline(good, "", [](const Summary& run) { return run.waiting.mean; });
  return with_capital(text + noun + " have the shortest wait with " + best.note + ": " +
                      best.value + " on average.");
}

FigurePage::Table policy_money_table(Runs runs) {
  const Money& first = runs.front().summary.money;
  FigurePage::Table table{.title = "Money", .rows = {{first.currency}}};
  for (const NamedMeasure& one : money_measures(first))
    table.rows.push_back({figure_words(one.path)});
  for (const ComparedRun& run : runs) {
    std::size_t row = 0;
    table.rows[row].push_back(policy_label(run));
    for (const NamedMeasure& one : money_measures(run.summary.money))
      table.rows.at(++row).push_back(to_text(one.measure));
  }
  return table;
}

// Builds the headlines, charts and tables that compare the runs. If `jobs` is true, they show the
// waits of jobs instead of the waits of tasks.
FigurePage policy_figures(std::vector<ComparedRun> runs, bool jobs) {
  std::vector<ComparedRun> good;
  for (ComparedRun& run : runs) {
    Summary& of = run.summary;
    of.waits.clear();
    if (jobs) {
      of.waiting = of.jobs.waiting;
      for (FrameworkSummary& one : of.frameworks_detail) one.waiting = one.jobs.waiting;
    }
    if (of.violations.empty() && std::ranges::all_of(of.goals, &GoalResult::met))
      good.push_back(run);
  }
  const Summary& first = runs.front().summary;
  const std::string noun = jobs ? "jobs" : "tasks";
  FigurePage page{.title = first.scenario + ": Which policy is best?",
                  .headlines = policy_headlines(runs, good),
                  .charts = policy_charts(runs, noun),
                  .tables = {policies_table(runs, jobs)},
                  .answer = policy_answer(runs, good, noun),
                  .caveats = caveats_of(first.losses),
                  .assumptions = scenario_assumptions(first)};
  if (!first.goals.empty()) page.tables.push_back(policy_goals_table(runs));
  if (first.money.priced) page.tables.push_back(policy_money_table(runs));
  return page;
}

}  // namespace

void ComparisonPage::add(const std::string& folder, const Recording& recording) {
  only_jobs_ = recording.layout().only_jobs;
  folders_.push_back(folder);
  time_series_.push_back(cluster_course_json(recording));
  if (recording.end() <= longest_) return;
  longest_ = recording.end();
  faults_ = faults_json(recording.layout(), longest_);
}

std::string ComparisonPage::html(Runs runs, const std::string& command) const {
  FigurePage figures = policy_figures({runs.begin(), runs.end()}, only_jobs_);
  figures.command = command;
  std::vector<std::string> courses;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const std::string label = policy_label(runs[i]);
    for (const std::string& violation : runs[i].summary.violations) {
      figures.notes.push_back(label + ": Violation: " += violation);
    }
    for (const std::string& warning : summary_warnings(runs[i].summary)) {
      figures.notes.push_back(label + ": " += warning);
    }
    courses.push_back(page_json::object({{"name", page_json::text(label)},
                                         {"folder", page_json::text(folders_[i])},
                                         {"cluster", time_series_[i]}}));
  }
  return html_document(page_json::object({{"kind", page_json::text("comparison")},
                                          {"page", figure_page_json(figures)},
                                          {"faults", faults_},
                                          {"runs", page_json::list(courses, std::identity{})}}),
                       TimeCharts::Yes);
}

}  // namespace meseta::planning
