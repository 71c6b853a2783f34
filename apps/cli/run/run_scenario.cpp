#include "cli/run/run_scenario.hpp"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <initializer_list>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/flags/exit_status.hpp"
#include "engine/base/try.hpp"
#include "model/results/comparison.hpp"
#include "model/results/csv.hpp"
#include "model/results/summary_json.hpp"
#include "model/results/summary_text.hpp"
#include "modules/loader/modules.hpp"
#include "planning/report/comparison_page.hpp"
#include "planning/report/run_page.hpp"
#include "planning/report/run_recorder.hpp"
#include "planning/run/backend.hpp"
#include "planning/run/crash_report.hpp"
#include "planning/run/replay_error.hpp"
#include "planning/run/simulation.hpp"
#include "planning/run/speed_hints.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

struct Report {
  Summary summary;
  std::string chart;
  std::string time_series;
  bool interrupted = false;
  // The data recorded for the report and the trace. Null if neither --out nor --trace is given.
  std::unique_ptr<planning::RunRecorder> recorder;
};

Result<std::unique_ptr<planning::RunRecorder>> recorder_for(const planning::RunPlan& plan) {
  if (!plan.out && !plan.trace) return nullptr;
  planning::RunRecorder::Options options{.trace = plan.trace, .points_max = plan.report_points};
  if (plan.out) options.jobs = *plan.out + "/jobs.csv";
  if (plan.out) options.job_tasks = *plan.out + "/job_tasks.csv";
  return planning::RunRecorder::create(plan.scenario, options);
}

Result<Report> run_by_backend(const planning::RunPlan& plan, RunOptions options) {
  const Terminal& screen = options.screen;
  auto histories = planning::RunHistories::create(plan, options.out_history_events_max);
  TRY(histories);
  auto recorder = recorder_for(plan);
  TRY(recorder);
  options.recorder = recorder->get();
  planning::Progress progress(screen.err, screen.width);
  const auto module_failure = process_modules().note_failure();
  auto outcome = plan.backend->run(plan, options, **histories, progress);
  TRY(outcome);

  outcome->summary.peak_rss_bytes = planning::peak_rss_bytes();
  planning::add_goal_results(plan.goals, *outcome);

  Report report{.summary = std::move(outcome->summary),
                .interrupted = outcome->interrupted,
                .recorder = *std::move(recorder)};
  Summary& summary = report.summary;
  if (!module_failure->empty()) summary.warnings.push_back(*module_failure);
  const bool changed = plan.changed || summary.recorded.jobs == 0;
  if (!report.interrupted && !changed) {
    summary.replay = planning::replay_error_of(summary);
  } else if (!report.interrupted && planning::replays_imported_log(plan.scenario)) {
    // Measuring how well the job log is reproduced takes a second simulation. A single run makes no
    // recommendation, so this is only worth doing for an imported log.
    summary.replay = planning::measure_replay(plan.scenario_path, plan.scenario).mean;
  }
  if (screen.out || plan.chart) {
    report.chart = run_chart(outcome->points, outcome->capacity,
                             {.width = screen.width, .ascii = !screen.utf8});
  }
  report.time_series = run_csv(outcome->points);
  return report;
}

std::string text_of_report(const planning::RunPlan& plan, const Report& report) {
  return summary_text(report.summary, {.chart = report.chart,
                                       .imported_at = plan.scenario.imported_at,
                                       .imported_from = plan.scenario.imported_from});
}

using NamedFiles = std::initializer_list<std::pair<const char*, std::string>>;

Result<void> write_files(const std::string& folder, NamedFiles files) {
  for (const auto& [name, bytes] : files) {
    TRY(write_file(folder + "/" + name, bytes));
  }
  return {};
}

Result<void> write_folder(const planning::RunPlan& plan, const std::string& folder,
                          const Report& report) {
  const Summary& summary = report.summary;
  planning::RunPage page{summary, report.recorder->recording(), plan.again, {}};
  if (report.interrupted)
    page.warnings.emplace_back("The run was interrupted, so the results are incomplete.");
  for (const std::string& what : plan.left_out) page.warnings.push_back("Left out: " + what);
  auto written = write_files(folder, {{"summary.json", summary_json(summary)},
                                      {"summary.txt", text_of_report(plan, report)},
                                      {"timeseries.csv", report.time_series},
                                      {"waits.csv", waits_csv(summary)},
                                      {"report.html", planning::run_page_html(page)}});
  if (written && summary.waits.size() < summary.waited) {
    std::fprintf(stderr, "meseta: waits.csv contains a random sample: %s of %s waiting tasks\n",
                 with_separators(summary.waits.size()).c_str(),
                 with_separators(summary.waited).c_str());
  }
  return written;
}

Result<Report> run_and_write(const planning::RunPlan& plan, const RunOptions& options) {
  if (plan.out) {
    TRY(make_folder(*plan.out));
  }
  auto report = run_by_backend(plan, options);
  if (!report || !report->recorder) return report;
  Result<void> written = report->recorder->commit();
  if (written && plan.out) written = write_folder(plan, *plan.out, *report);
  TRY(written);
  return report;
}

// Returns the name of the results folder for one of the compared policies. For example, the second
// policy, `../policies/best_fit.lua`, gets `2-best_fit`.
std::string policy_folder(std::size_t index, const std::string& allocator) {
  return std::to_string(index + 1) + "-" + std::filesystem::path(allocator).stem().string();
}

// Runs the scenario once with each allocation policy and prints a comparison. Returns the worst
// exit status of the runs.
int compare_policies(const planning::RunPlan& plan, RunOptions options) {
  std::vector<std::string> names = plan.compare_with;
  names.insert(names.begin(), plan.scenario.policy.allocator);
  std::vector<ComparedRun> runs;
  planning::ComparisonPage page;
  int status = Met;
  for (const std::string& name : names) {
    planning::RunPlan one = planning::with_policy(plan, name);
    const std::string folder = policy_folder(runs.size(), name);
    if (plan.out) one.out = *plan.out + "/" + folder;
    auto report = run_and_write(one, options);
    if (!report) return bad_input(report.error().message);
    options.hints = false;
    if (plan.out) page.add(folder, report->recorder->recording());
    status = std::max(status, status_of(report->summary));
    runs.push_back({name, std::move(report->summary)});
    if (report->interrupted) {
      complain("the comparison was interrupted; the results are incomplete");
      status = std::max<int>(status, Missed);
      break;
    }
  }
  if (plan.out) {
    const auto written = write_files(*plan.out, {{"summary.json", comparison_json(runs)},
                                                 {"summary.txt", comparison_text(runs)},
                                                 {"report.html", page.html(runs, plan.again)}});
    if (!written) return bad_input(written.error().message);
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

Result<void> finish_histories(planning::RunHistories& histories, const RunOptions& options,
                              const Dispatcher& dispatcher) {
  const bool stopped = options.recorder != nullptr && options.recorder->failed();
  return stopped ? options.recorder->commit() : histories.finish(dispatcher);
}

Result<planning::RunOutcome> simulate(const planning::RunPlan& plan, const RunOptions& options,
                                      planning::RunHistories& histories,
                                      planning::Progress& progress) {
  const planning::Stopwatch watch;
  // Hints are recomputed during the run, because it may turn out only after the first tasks have
  // started that offers take most of the time. Each hint is shown once.
  const planning::Progress::Hints hints = [&plan, reported = std::set<std::string>()](
                                              const planning::ProgressState& state) mutable {
    auto fresh = planning::speed_hints(plan.scenario, {state.tasks_launched, state.offers});
    std::erase_if(fresh, [&](const std::string& hint) { return !reported.insert(hint).second; });
    return fresh;
  };
  progress.enable_log_lines();
  progress.set_plan(planning::planned_tasks(plan.scenario), options.hints ? hints : nullptr);
  planning::Simulation simulation(plan.scenario,
                                  {.observer = histories.any() ? &histories : nullptr,
                                   .checker = options.checker,
                                   .goals = plan.goals,
                                   .recorder = options.recorder,
                                   .all_checks = options.all_checks,
                                   .lists_all_waits = plan.out.has_value()},
                                  progress);
  const planning::CrashReport crash(plan.again, simulation.dispatcher());
  histories.on_failure([&simulation] { simulation.stop(); });
  simulation.run();
  TRY(finish_histories(histories, options, simulation.dispatcher()));
  planning::RunOutcome outcome = simulation.outcome();
  outcome.summary.wall = watch.elapsed();
  return outcome;
}

int run_scenario(const planning::RunPlan& plan, const RunOptions& options) {
  for (const std::string& what : plan.left_out) {
    std::fprintf(stderr, "meseta: left out: %s\n", what.c_str());
  }
  if (!plan.compare_with.empty()) return compare_policies(plan, options);
  const auto report = run_and_write(plan, options);
  if (!report) return bad_input(report.error().message);
  const Summary& summary = report->summary;
  int status = status_of(summary);
  if (report->interrupted) {
    std::fputs("meseta: the run was interrupted; the results are incomplete\n", stderr);
    if (status == Met) status = Missed;
  }
  return print_out(plan.json ? summary_json(summary) : text_of_report(plan, *report), status);
}

}  // namespace meseta::cli
