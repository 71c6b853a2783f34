#include "planning/run/run_outcome.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/int128.hpp"
#include "model/workload/load_follower.hpp"
#include "model/workload/runner.hpp"
#include "planning/run/account_figures.hpp"
#include "planning/run/critical_path.hpp"
#include "planning/run/job_figures.hpp"
#include "planning/run/large_jobs.hpp"
#include "planning/run/recorded_figures.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

namespace {

// Returns the names of the scenario's agent classes, followed by `others` generated names for
// classes that occur only in the recorded reasons for waits.
std::vector<std::string> class_names(const Scenario& scenario, std::size_t others) {
  std::vector<std::string> names;
  for (const AgentClass& agents : scenario.cluster) names.push_back(agents.name);
  for (std::size_t i = 0; i < others; ++i) names.push_back("other-" + std::to_string(i));
  return names;
}

Fraction mean(Int128 sum, std::int64_t total, Duration span) {
  if (sum <= 0 || total <= 0 || span <= Duration{}) return {};
  return fraction_of(static_cast<Uint128>(sum),
                     static_cast<Uint128>(total) * static_cast<std::uint64_t>(span.ns));
}

void add_waiting_of(const LoadFollower& policy, std::uint32_t framework, Time end, Tally& tally) {
  for (const Time since : policy.starting()) {
    tally.still_starting(framework, std::max(end - since, Duration{}));
  }
  for (const Census::Wait& wait : policy.waiting(end)) {
    for (std::uint32_t i = 0; i < wait.tasks; ++i) tally.still_waiting(framework, wait.waited);
    tally.waited(wait);
  }
}

// Adds the tasks that are still waiting or starting at the end of the run to `tally`. The tally
// would miss them otherwise, because a wait is normally reported only when it ends.
void add_waiting(const EndedRun& run, Tally& tally) {
  for (std::uint32_t i = 0; i < run.frameworks.size(); ++i) {
    if (const auto* const policy = dynamic_cast<const LoadFollower*>(run.cast.policy(i))) {
      add_waiting_of(*policy, i, run.end, tally);
    }
    const auto* const runner = dynamic_cast<const Runner*>(run.cast.policy(i));
    if (runner == nullptr) continue;
    for (const Time since : runner->starting()) {
      tally.still_starting(i, std::max(run.end - since, Duration{}));
    }
    for (const Runner::Waiting& task : runner->waiting()) {
      tally.still_waiting(i, std::max(run.end - task.since, Duration{}));
      tally.waited({.framework = i,
                    .task = task.task,
                    .waited = std::max(run.end - task.since, Duration{}),
                    .launched = false,
                    .obstacles = task.obstacles,
                    .demand = task.demand});
    }
  }
  tally.merge_waits(run.end);
}

void fill_use(const EndedRun& run, Summary& summary) {
  const Duration span = summary.simulated;
  const Usage::Integrals sums = run.usage.integrals(run.now);
  const Usage::Amounts& total = run.usage.total();
  summary.utilization = {mean(sums[Usage::Cpus], total[Usage::Cpus], span),
                         mean(sums[Usage::Mem], total[Usage::Mem], span),
                         mean(sums[Usage::Gpus], total[Usage::Gpus], span)};
  summary.tasks.running = run.usage.running();
  summary.tasks.running_max = run.usage.running_max();
  for (std::uint32_t i = 0; i < summary.frameworks_detail.size(); ++i) {
    FrameworkSummary& framework = summary.frameworks_detail[i];
    const FrameworkId id = run.frameworks[i];
    framework.dominant_share =
        mean(run.usage.share_integral(id, run.now), Usage::kShareUnits, span);
    framework.tasks.running = run.usage.running(id);
    framework.tasks.running_max = run.usage.running_max(id);
  }
}

Summary summary_of(const EndedRun& run, Tally& tally) {
  const Dispatcher& dispatcher = run.loop.dispatcher();
  const MasterStats& stats = run.master;
  Summary summary{.scenario = run.scenario.name,
                  .seed = run.scenario.seed,
                  .backend = run.backend,
                  .digest = dispatcher.digest(),
                  .events = dispatcher.events(),
                  .simulated = run.end - run.begin,
                  .agents = run.cast.count(Boot::Role::Agent),
                  .frameworks = run.cast.count(Boot::Role::Scheduler),
                  .messages = message_counts(run.loop.sent()),
                  .offers = {.made = stats.offers_made,
                             .accepted = stats.offers_accepted,
                             .declined = stats.offers_declined,
                             .rescinded = stats.offers_rescinded},
                  .calls = {.queued = stats.calls_queued, .dropped = stats.calls_dropped},
                  .decisions = stats.decisions(),
                  .losses = loss_summaries(run.scenario.losses)};
  for (const FrameworkSpec& framework : run.scenario.frameworks) {
    for (std::uint32_t i = 0; i < framework.count; ++i) {
      summary.frameworks_detail.push_back(
          {.name = framework_name(framework, i), .role = framework.role});
    }
  }
  const std::size_t others = tally.other_classes(run.scenario.cluster.size());
  tally.fill(summary, class_names(run.scenario, others));
  mark_large_jobs(run.scenario, tally, summary);
  fill_critical_path(tally, summary);
  fill_use(run, summary);
  fill_job_figures(tally, run.end, summary);
  summary.recorded = recorded_figures(run, tally);
  fill_account_figures(run, tally, summary);
  summary.violations = run.cast.violations();
  return summary;
}

std::vector<RunPoint> points_of(const EndedRun& run) {
  std::vector<RunPoint> points;
  for (const Point& point : run.series.points()) {
    points.push_back({.at = point.at - run.begin,
                      .pending = point.pending,
                      .running = point.running,
                      .cpus_milli = point.held[Usage::Cpus],
                      .mem_milli = point.held[Usage::Mem],
                      .gpus_milli = point.held[Usage::Gpus],
                      .finished = point.finished,
                      .lost = point.lost,
                      .agents_up = point.agents_up,
                      .faults = point.faults,
                      .pending_max = point.pending_max,
                      .running_max = point.running_max});
  }
  return points;
}

}  // namespace

void add_goal_results(std::span<const Goal> goals, RunOutcome& outcome) {
  for (std::size_t i = 0; i < goals.size(); ++i) {
    outcome.summary.goals.push_back(goals[i].partial() ? outcome.goals[i]
                                                       : evaluate(goals[i], outcome.summary));
  }
}

RunOutcome outcome_of(const EndedRun& run, Tally& tally) {
  add_waiting(run, tally);
  const Usage::Amounts& total = run.usage.total();
  return {.summary = summary_of(run, tally),
          .points = points_of(run),
          .capacity = {total[Usage::Cpus], total[Usage::Mem], total[Usage::Gpus]}};
}

}  // namespace meseta::planning
