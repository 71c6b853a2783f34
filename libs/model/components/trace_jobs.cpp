#include "model/components/trace_jobs.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

#include "model/traces/job_links.hpp"
#include "model/traces/scaling.hpp"
#include "model/traces/workload_model.hpp"
#include "model/workload/census.hpp"
#include "model/workload/job_chains.hpp"

namespace meseta {

namespace {

constexpr Site kStageDuration("workload.stage.duration");

bool runs_as_recorded(const TraceSpec& trace) {
  return trace.use == TraceSpec::Use::Recorded && trace.scale_milli.value_or(1000) == 1000;
}

bool keeps_links(const TraceSpec& trace) {
  return trace.use != TraceSpec::Use::Model && has_links(trace.jobs);
}

Scaling scaling_of(const TraceSpec& trace, const TraceLoad& load) {
  return {.scale_milli = trace.scale_milli.value_or(1000),
          .shuffled = trace.use == TraceSpec::Use::Shuffled,
          .entity = load.trace};
}

// Returns `stages` with the duration of each stage set to the drawn duration of its longest task.
std::vector<TraceJob> drawn_stages(std::vector<TraceJob> stages, const TraceLoad& load,
                                   const Choices& choices) {
  for (std::uint32_t stage = 0; stage < stages.size(); ++stage) {
    Duration longest;
    for (std::uint32_t task = 0; task < stages[stage].tasks; ++task) {
      longest = std::max(longest, stage_task_duration(load, stage, task, choices));
    }
    stages[stage].duration = longest;
  }
  return stages;
}

// Returns the indices in `all` of the scaled jobs that were generated from the recorded jobs of
// `load`.
std::vector<std::uint32_t> job_indices_of(const ScaledWorkflows& all, const TraceLoad& load) {
  std::vector<std::uint32_t> which;
  for (std::uint32_t i = 0; i < all.recorded.size(); ++i) {
    if (std::binary_search(load.jobs.begin(), load.jobs.end(), all.recorded[i])) which.push_back(i);
  }
  return which;
}

// Returns the scaled jobs of `load` without their dependencies. A dependency can refer to a job of
// another framework, so only chain_jobs() keeps dependencies.
std::vector<TraceJob> drawn_workflows(const TraceSpec& trace, const TraceLoad& load,
                                      const Choices& choices) {
  ScaledWorkflows all = scaled_workflows(trace.jobs, scaling_of(trace, load), choices);
  std::vector<TraceJob> own;
  for (const std::uint32_t job : job_indices_of(all, load))
    unlink_job(own.emplace_back(std::move(all.jobs[job])));
  return own;
}

std::vector<TraceJob> drawn_jobs(const TraceSpec& trace, const TraceLoad& load,
                                 const Choices& choices) {
  if (load.jobs.empty()) return {};
  if (!load.durations.empty()) return drawn_stages(trace.jobs, load, choices);
  if (keeps_links(trace)) return drawn_workflows(trace, load, choices);
  if (trace.use != TraceSpec::Use::Model)
    return scaled_jobs(trace.jobs, load.jobs, scaling_of(trace, load), choices);
  const std::int64_t scale_milli = trace.scale_milli.value_or(1000);
  // Each selection of jobs gets its own workload model, whose random draws are independent of those
  // of other selections.
  const std::uint64_t selection = (std::uint64_t{load.trace} << 32U) | load.jobs.front();
  return WorkloadModel(trace.jobs, load.jobs)
      .draw({.scale_milli = scale_milli,
             .length = trace.length,
             .entity = selection,
             .days_entity = load.trace,
             .even = trace.even_model},
            choices);
}

using LoadsByFramework = std::map<std::uint32_t, const TraceLoad*>;

void chain_trace(const Scenario& scenario, const LoadsByFramework& loads, const Choices& choices,
                 JobChains& chains) {
  const TraceLoad& any = *loads.begin()->second;
  const TraceSpec& trace = scenario.traces[any.trace];
  std::vector<JobChains::Selection> selections;
  if (runs_as_recorded(trace)) {
    for (const auto& [framework, load] : loads) selections.push_back({framework, load->jobs});
    const TraceJobs all = trace_jobs(scenario, any, choices);
    return chains.add(all.jobs, selections, all.drawn);
  }
  const auto all = std::make_shared<const ScaledWorkflows>(
      scaled_workflows(trace.jobs, scaling_of(trace, any), choices));
  for (const auto& [framework, load] : loads)
    selections.push_back({framework, job_indices_of(*all, *load)});
  chains.add(all->jobs, selections, all);
}

}  // namespace

TraceJobs trace_jobs(const Scenario& scenario, const TraceLoad& load, const Choices& choices) {
  const TraceSpec& trace = scenario.traces[load.trace];
  if (runs_as_recorded(trace) && load.durations.empty()) {
    return {.jobs = trace.jobs, .which = load.jobs};
  }
  auto drawn = std::make_shared<const std::vector<TraceJob>>(drawn_jobs(trace, load, choices));
  TraceJobs jobs{
      .jobs = *drawn, .which = std::vector<std::uint32_t>(drawn->size()), .drawn = drawn};
  std::iota(jobs.which.begin(), jobs.which.end(), 0);
  return jobs;
}

Duration stage_task_duration(const TraceLoad& load, std::uint32_t stage, std::uint32_t task,
                             const Choices& choices) {
  return draw(load.durations[stage], choices, kStageDuration,
              (std::uint64_t{load.trace} << 32U) | stage,
              load.start == TraceLoad::Start::Apart ? task : 0);
}

JobChains* chain_jobs(const Scenario& scenario, const Choices& choices, Census& census) {
  std::map<std::uint32_t, LoadsByFramework> by_trace;
  std::uint32_t next = 0;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    for (std::uint32_t i = 0; spec.trace && i < spec.count; ++i)
      by_trace[spec.trace->trace][next + i] = &*spec.trace;
    next += spec.count;
  }
  std::shared_ptr<JobChains> chains;
  for (const auto& [trace, loads] : by_trace) {
    if (loads.begin()->second->durations.empty() && !keeps_links(scenario.traces[trace])) continue;
    if (!chains) chains = std::make_shared<JobChains>(census);
    chain_trace(scenario, loads, choices, *chains);
    for (const auto& [framework, load] : loads)
      census.jobs(framework).set_chains(chains, framework);
  }
  return chains.get();
}

}  // namespace meseta
