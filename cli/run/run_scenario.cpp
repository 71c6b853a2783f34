#include "cli/run/run_scenario.hpp"

#include <algorithm>
#include <cstdio>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cli/flags/exit_status.hpp"
#include "cli/run/backend.hpp"
#include "cli/run/simulation.hpp"
#include "cli/terminal/crash_report.hpp"
#include "cli/terminal/output_file.hpp"
#include "cli/terminal/stopwatch.hpp"
#include "loader/modules.hpp"
#include "report/comparison.hpp"
#include "report/csv.hpp"
#include "report/summary_json.hpp"
#include "report/summary_text.hpp"

namespace meseta::cli {

namespace {

struct Report {
  Summary summary;
  std::string chart;
  std::string time_series;
  bool interrupted = false;
};

Result<Report> run_by_backend(const RunPlan& plan, const RunOptions& options) {
  const Terminal& screen = options.screen;
  auto histories = RunHistories::create(plan, options.out_history_events_max);
  if (!histories) return tl::unexpected(histories.error());
  Progress progress(screen.err, screen.width);
  const auto module_failure = process_modules().note_failure();
  auto outcome = plan.backend->run(plan, options, **histories, progress);
  if (!outcome) return tl::unexpected(outcome.error());

  outcome->summary.peak_rss_bytes = peak_rss_bytes();
  add_goal_results(plan.goals, *outcome);

  Report report{.summary = std::move(outcome->summary), .interrupted = outcome->interrupted};
  Summary& summary = report.summary;
  if (!module_failure->empty()) summary.warnings.push_back(*module_failure);
  if (screen.out || plan.chart) {
    report.chart = run_chart(outcome->points, outcome->capacity,
                             {.width = screen.width, .ascii = !screen.utf8});
  }
  report.time_series = run_csv(outcome->points);
  return report;
}

Result<void> write_folder(const std::string& folder, const Report& report) {
  const std::pair<const char*, std::string> files[] = {
      {"summary.json", summary_json(report.summary)},
      {"summary.txt", summary_text(report.summary, {.chart = report.chart})},
      {"timeseries.csv", report.time_series},
      {"waits.csv", waits_csv(report.summary)},
  };
  for (const auto& [name, bytes] : files) {
    if (auto written = write_file(folder + "/" + name, bytes); !written) return written;
  }
  return {};
}

// Runs the scenario with each allocation policy. The exit status is the worst of theirs.
int compare_policies(RunPlan plan, const RunOptions& options) {
  std::vector<std::string> names = plan.compare_with;
  names.insert(names.begin(), plan.scenario.policy.allocator);
  std::vector<ComparedRun> runs;
  int status = Met;
  for (const std::string& name : names) {
    plan.scenario.policy.allocator = name;
    auto report = run_by_backend(plan, options);
    if (!report) return bad_input(report.error().message);
    status = std::max(status, status_of(report->summary));
    runs.push_back({name, std::move(report->summary)});
    if (report->interrupted) {
      complain("the comparison was interrupted; the results are incomplete");
      status = std::max<int>(status, Missed);
      break;
    }
  }
  return print_out(plan.json ? comparison_json(runs) : comparison_text(runs), status);
}

}  // namespace

int status_of(const Summary& summary) {
  if (!summary.violations.empty()) return Violated;
  const bool met = std::all_of(summary.goals.begin(), summary.goals.end(),
                               [](const GoalResult& goal) { return goal.met; });
  return met ? Met : Missed;
}

Result<RunOutcome> simulate(const RunPlan& plan, const RunOptions& options, RunHistories& histories,
                            Progress& progress) {
  const Stopwatch watch;
  Simulation simulation(plan.scenario,
                        {.observer = histories.any() ? &histories : nullptr,
                         .checker = options.checker,
                         .goals = plan.goals},
                        progress);
  const CrashReport crash(plan.again, simulation.dispatcher());
  histories.on_failure([&simulation] { simulation.stop(); });
  simulation.run();
  if (auto finished = histories.finish(simulation.dispatcher()); !finished) {
    return tl::unexpected(finished.error());
  }
  RunOutcome outcome = simulation.outcome();
  outcome.summary.wall = watch.elapsed();
  return outcome;
}

int run_scenario(const RunPlan& plan, const RunOptions& options) {
  for (const std::string& what : plan.left_out) {
    std::fprintf(stderr, "meseta: left out: %s\n", what.c_str());
  }
  if (!plan.compare_with.empty()) return compare_policies(plan, options);
  if (plan.out) {
    if (auto made = make_folder(*plan.out); !made) return bad_input(made.error().message);
  }
  const auto report = run_by_backend(plan, options);
  if (!report) return bad_input(report.error().message);
  const Summary& summary = report->summary;
  if (plan.out) {
    if (auto written = write_folder(*plan.out, *report); !written) {
      return bad_input(written.error().message);
    }
    if (summary.waits.size() < summary.waited) {
      std::fprintf(stderr, "meseta: waits.csv has a random sample: %s of %s waiting tasks\n",
                   with_separators(summary.waits.size()).c_str(),
                   with_separators(summary.waited).c_str());
    }
  }
  int status = status_of(summary);
  if (report->interrupted) {
    std::fputs("meseta: the run was interrupted; the results are incomplete\n", stderr);
    if (status == Met) status = Missed;
  }
  return print_out(
      plan.json ? summary_json(summary) : summary_text(summary, {.chart = report->chart}), status);
}

}  // namespace meseta::cli
