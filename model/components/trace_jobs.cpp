#include "model/components/trace_jobs.hpp"

#include <numeric>

#include "model/traces/scaling.hpp"
#include "model/traces/workload_model.hpp"

namespace meseta {

namespace {

std::vector<TraceJob> drawn_jobs(const TraceSpec& trace, const TraceLoad& load,
                                 const Choices& choices) {
  if (load.jobs.empty()) return {};
  const std::int64_t scale_milli = trace.scale_milli.value_or(1000);
  if (trace.use != TraceSpec::Use::Model) {
    const bool shuffled = trace.use == TraceSpec::Use::Shuffled;
    return scaled_jobs(trace.jobs, load.jobs,
                       {.scale_milli = scale_milli, .shuffled = shuffled, .entity = load.trace},
                       choices);
  }
  // Each selection has its own model, and draws independently of the others.
  const std::uint64_t selection = (std::uint64_t{load.trace} << 32U) | load.jobs.front();
  return WorkloadModel(trace.jobs, load.jobs)
      .draw({.scale_milli = scale_milli, .length = trace.length, .entity = selection}, choices);
}

}  // namespace

TraceJobs trace_jobs(const Scenario& scenario, const TraceLoad& load, const Choices& choices) {
  const TraceSpec& trace = scenario.traces[load.trace];
  if (trace.use == TraceSpec::Use::Recorded && trace.scale_milli.value_or(1000) == 1000) {
    return {.jobs = trace.jobs, .which = load.jobs};
  }
  auto drawn = std::make_shared<const std::vector<TraceJob>>(drawn_jobs(trace, load, choices));
  TraceJobs made{
      .jobs = *drawn, .which = std::vector<std::uint32_t>(drawn->size()), .drawn = drawn};
  std::iota(made.which.begin(), made.which.end(), 0);
  return made;
}

}  // namespace meseta
