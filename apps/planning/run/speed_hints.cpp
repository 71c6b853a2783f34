#include "planning/run/speed_hints.hpp"

#include <algorithm>

#include "engine/base/int128.hpp"
#include "model/components/job_terms.hpp"
#include "model/reader/full_detail.hpp"

namespace meseta::planning {

namespace {

// Simulating this many offers takes about as long as simulating one task with `detail: full`.
constexpr std::uint64_t kOffersPerTaskCost = 30;
// Fewer offers than this are simulated in a fraction of a second, and need no hint.
constexpr std::uint64_t kCostlyOffersMin = 1'000'000;

struct PlannedLoad {
  std::uint64_t tasks = 0;
  std::uint64_t arrivals = 0;  // The number of distinct times at which tasks are submitted.
  bool ends = false;
};

PlannedLoad planned_replay(const TraceSpec& trace, const TraceLoad& load) {
  PlannedLoad planned{.ends = true};
  const TraceJob* last = nullptr;
  for (const std::uint32_t index : load.jobs) {
    const TraceJob& job = trace.jobs[index];
    planned.tasks += job.tasks;
    if (last == nullptr || last->submit != job.submit) ++planned.arrivals;
    planned.ends = planned.ends && (job.duration || !load.durations.empty());
    last = &job;
  }
  const auto scaled = [&](std::uint64_t count) {
    Int128 all = Int128{count} * trace.scale_milli.value_or(1000) / 1000;
    const Duration recorded = last == nullptr ? Duration{} : trace.jobs.back().submit;
    if (trace.length && recorded > Duration{}) all = all * trace.length->ns / recorded.ns;
    return static_cast<std::uint64_t>(std::min<Int128>(all, UINT32_MAX));
  };
  planned.tasks = scaled(planned.tasks);
  if (planned.arrivals > 1) planned.arrivals = scaled(planned.arrivals);
  return planned;
}

// Returns the estimated load of a single framework. The caller multiplies it by `framework.count`.
PlannedLoad planned_load(const Scenario& scenario, const FrameworkSpec& framework) {
  if (framework.trace) {
    return planned_replay(scenario.traces[framework.trace->trace], *framework.trace);
  }
  if (framework.service) return {.tasks = framework.service->instances, .arrivals = 1};
  if (!framework.batch) return {};
  const BatchLoad& batch = *framework.batch;
  return {.tasks = batch.tasks,
          .arrivals = batch.arrivals.kind == Arrivals::Kind::AtOnce ? 1 : batch.tasks,
          .ends = batch.hang_per_million == 0};
}

// Returns true if `offers: on_demand` can be set for all frameworks, and at least one does not have
// it yet. Offers are not counted per framework, so the hint is only useful if it applies to every
// framework.
bool all_can_ask_on_demand(const Scenario& scenario) {
  bool any = false;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    if (framework.runs_services()) continue;
    if (!framework.policy.empty() || starts_jobs_whole(framework)) return false;
    any = any || !framework.on_demand;
  }
  return any;
}

}  // namespace

std::vector<std::string> speed_hints(const Scenario& scenario, RunWork work) {
  std::vector<std::string> hints;
  const bool mostly_offers = work.offers / kOffersPerTaskCost > work.tasks;
  if (mostly_offers && all_can_ask_on_demand(scenario)) {
    hints.push_back(
        "hint: this scenario can run faster with --set 'frameworks.*.offers=on_demand'. This "
        "changes the wait times, because the master then chooses the agents" +
        std::string(scenario.policy.preemption.enabled ? ", and can preempt for all frameworks"
                                                       : ""));
  }
  // `detail: placement` does not reduce the number of offers, unless the only framework holds on to
  // its offers in order to start whole jobs.
  const bool keeps = framework_count(scenario) == 1 && starts_jobs_whole(scenario.frameworks[0]);
  const bool helps = !mostly_offers || !hints.empty() || keeps;
  if (helps && scenario.detail == Scenario::Detail::Full && !needs_full_detail(scenario) &&
      !limits_sessions(scenario.costs)) {
    hints.emplace_back(
        "hint: this scenario can run faster with --set detail=placement. This skips the simulation "
        "of messages; wait times and utilization stay nearly the same");
  }
  return hints;
}

// The estimate assumes that an idle framework revives its offers whenever tasks arrive, and then
// gets one offer from each agent.
std::vector<std::string> speed_hints(const Scenario& scenario) {
  std::uint64_t agents = 0;
  for (const AgentClass& some : scenario.cluster) agents += some.count;
  std::uint64_t tasks = 0;
  Int128 offers = 0;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    const PlannedLoad load = planned_load(scenario, framework);
    tasks += load.tasks * framework.count;
    if (framework.on_demand || !framework.suppress_when_idle) continue;
    offers += Int128{load.arrivals} * framework.count * agents;
  }
  if (offers < kCostlyOffersMin) offers = 0;
  return speed_hints(
      scenario,
      {.tasks = tasks, .offers = static_cast<std::uint64_t>(std::min<Int128>(offers, INT64_MAX))});
}

std::uint64_t planned_tasks(const Scenario& scenario) {
  std::uint64_t tasks = 0;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    const PlannedLoad load = planned_load(scenario, framework);
    if (!load.ends) return 0;
    tasks += load.tasks * framework.count;
  }
  return tasks;
}

}  // namespace meseta::planning
