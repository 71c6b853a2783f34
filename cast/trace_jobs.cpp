#include "cast/trace_jobs.hpp"

#include <numeric>
#include <utility>

#include "workload/trace/scaling.hpp"

namespace meseta {

TraceJobs trace_jobs(const Scenario& scenario, const TraceLoad& load, const Choices& choices) {
  const TraceSpec& trace = scenario.traces[load.trace];
  const std::int64_t scale_milli = trace.scale_milli.value_or(1000);
  if (trace.use == TraceSpec::Use::Recorded && scale_milli == 1000) {
    return {.jobs = trace.jobs, .which = load.jobs};
  }
  const Scaling scaling{.scale_milli = scale_milli,
                        .shuffled = trace.use == TraceSpec::Use::Shuffled,
                        .entity = load.trace};
  auto drawn = std::make_shared<const std::vector<TraceJob>>(
      scaled_jobs(trace.jobs, load.jobs, scaling, choices));
  TraceJobs made{
      .jobs = *drawn, .which = std::vector<std::uint32_t>(drawn->size()), .drawn = drawn};
  std::iota(made.which.begin(), made.which.end(), 0);
  return made;
}

}  // namespace meseta
