#include "planning/report/run_layout.hpp"

#include <algorithm>
#include <utility>

#include "backends/sim/faults/victims.hpp"
#include "engine/base/check.hpp"
#include "engine/resources/text_form.hpp"
#include "model/components/job_terms.hpp"
#include "model/scenario/fault_size.hpp"
#include "planning/report/cpu_slots.hpp"

namespace meseta::planning {

namespace {

std::string fault_label(const FaultSpec& fault) {
  const FaultKind& kind = fault_kind(fault.kind);
  const std::string size = print_fault_size(kind, fault.size);
  return std::string(kind.name) + (size.empty() ? "" : " " + size) + ": " + fault.domain +
         fault.agents + fault.framework + (fault.master.empty() ? "" : "master " + fault.master);
}

std::vector<RunLayout::Fault> layout_faults(const Scenario& scenario) {
  std::vector<RunLayout::Fault> faults;
  const Topology topology(scenario.cluster);
  for (const FaultSpec& spec : scenario.faults) {
    Victims victims = victims_of(spec, scenario, topology);
    if (victims.role != Boot::Role::Agent) victims.indices.clear();
    const bool lasts = fault_kind(spec.kind).heals != FaultKind::Heals::AtOnce;
    const Duration unhealed = lasts ? Duration{INT64_MAX} : spec.at;
    faults.push_back({.label = fault_label(spec),
                      .from = spec.at,
                      .to = spec.heal ? spec.at + *spec.heal : unhealed,
                      .agents = std::move(victims.indices)});
  }
  std::stable_sort(faults.begin(), faults.end(),
                   [](const auto& a, const auto& b) { return a.from < b.from; });
  return faults;
}

// Returns the jobs with their recorded times. Returns an empty list if a trace is scaled, shuffled
// or used as a model, because the simulated jobs then have other times.
std::vector<RunLayout::RecordedJob> layout_recorded_jobs(const Scenario& scenario) {
  std::vector<RunLayout::RecordedJob> jobs;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    if (!framework.trace || framework.count == 0) continue;
    const TraceSpec& trace = scenario.traces[framework.trace->trace];
    if (trace.use != TraceSpec::Use::Recorded || trace.scale_milli.value_or(1000) != 1000)
      return {};
    for (const std::uint32_t index : framework.trace->jobs) {
      const TraceJob& job = trace.jobs[index];
      const bool withdrawn = !job.recorded_wait && job.deadline;
      jobs.push_back(
          {.submit = job.submit,
           .wait = job.recorded_wait.value_or(job.deadline.value_or(job.submit) - job.submit),
           .runs = withdrawn ? Duration{} : job.duration,
           .cpus_milli = job.cpus_milli * job.tasks});
    }
  }
  return jobs;
}

}  // namespace

bool has_recorded_waits(const Scenario& scenario) {
  return std::ranges::any_of(scenario.traces, [](const TraceSpec& trace) {
    return std::ranges::any_of(trace.jobs, [](auto& job) { return job.recorded_wait.has_value(); });
  });
}

bool replays_imported_log(const Scenario& scenario) {
  return !scenario.imported_from.empty() && has_recorded_waits(scenario);
}

bool replays_jobs(const Scenario& scenario, const FrameworkSpec& framework) {
  if (!framework.trace) return false;
  const std::vector<TraceJob>& jobs = scenario.traces[framework.trace->trace].jobs;
  const auto parallel = [&](std::uint32_t job) {
    return jobs[job].tasks > 1 && jobs[job].duration;
  };
  return starts_jobs_whole(framework) || std::ranges::any_of(framework.trace->jobs, parallel);
}

RunLayout layout_of(const Scenario& scenario) {
  RunLayout layout{.faults = layout_faults(scenario),
                   .duration = scenario.duration,
                   .imported_from = scenario.imported_from,
                   .imported_at = scenario.imported_at};
  if (replays_imported_log(scenario)) layout.recorded = layout_recorded_jobs(scenario);
  std::int64_t cpus = 0;
  for (const AgentClass& agents : scenario.cluster) {
    const auto resources = parse_resources(agents.resources);
    CHECK(resources.has_value());
    const Usage::Amounts has = Usage::amounts_of(*resources);
    for (std::uint32_t i = 0; i < agents.count; ++i) {
      layout.agents.push_back({agent_name(agents, i), has, cpus});
      cpus += std::max<std::int64_t>(1, (has[Usage::Cpus] + kCpuMilli - 1) / kCpuMilli);
      for (std::size_t name = 0; name < Usage::kNames; ++name) layout.total[name] += has[name];
    }
  }
  for (const FrameworkSpec& framework : scenario.frameworks) {
    for (std::uint32_t i = 0; i < framework.count; ++i) {
      layout.frameworks.push_back({framework_name(framework, i), framework.role,
                                   replays_jobs(scenario, framework),
                                   starts_jobs_whole(framework)});
    }
  }
  layout.any_jobs = std::ranges::any_of(layout.frameworks, &RunLayout::Framework::has_jobs);
  layout.only_jobs =
      layout.any_jobs && std::ranges::all_of(layout.frameworks, &RunLayout::Framework::has_jobs);
  return layout;
}

}  // namespace meseta::planning
