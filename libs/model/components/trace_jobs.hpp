// TraceJobs holds the jobs that a framework submits in one run. These are either the recorded jobs
// of a trace, or jobs generated from the trace according to its `scale` and `use` settings and the
// run's seed.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "engine/base/choices.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

class Census;
class JobChains;

struct TraceJobs {
  std::span<const TraceJob> jobs;  // Refers either to the scenario's recorded jobs or to `drawn`.
  // The indices in `jobs` of this framework's jobs, in order of submission.
  std::vector<std::uint32_t> which;
  // Owns the generated jobs. Null if the jobs run as recorded.
  std::shared_ptr<const std::vector<TraceJob>> drawn;
};

// Returns the jobs that a framework with this load submits. `choices` must be the run's random
// choices, Choices(scenario.seed).
[[nodiscard]] TraceJobs trace_jobs(const Scenario& scenario, const TraceLoad& load,
                                   const Choices& choices);

// Returns the randomly drawn duration of one task of a stage. If the tasks of the stage start
// together, all of them get the same duration.
[[nodiscard]] Duration stage_task_duration(const TraceLoad& load, std::uint32_t stage,
                                           std::uint32_t task, const Choices& choices);

// Creates the JobChains for all traces that have stages or dependencies between jobs, and attaches
// it to the JobBook of each framework that replays such a trace. Call this before the policies are
// created. Returns null if there is no such trace.
[[nodiscard]] JobChains* chain_jobs(const Scenario& scenario, const Choices& choices,
                                    Census& census);

}  // namespace meseta
