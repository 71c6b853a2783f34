// TraceJobs are the jobs that a framework submits in one run: the recorded ones, or what `scale`
// and `use` make of them with the seed of the run.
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
  std::span<const TraceJob> jobs;    // Those of the scenario, or `drawn`.
  std::vector<std::uint32_t> which;  // Indices of the framework's jobs, ordered by submission.
  std::shared_ptr<const std::vector<TraceJob>> drawn;  // Null if the jobs are as recorded.
};

// `choices` are those of the run: Choices(scenario.seed).
[[nodiscard]] TraceJobs trace_jobs(const Scenario& scenario, const TraceLoad& load,
                                   const Choices& choices);

// The time that a task of a stage runs. Tasks that start together also end together.
[[nodiscard]] Duration stage_task_duration(const TraceLoad& load, std::uint32_t stage,
                                           std::uint32_t task, const Choices& choices);

// Lets the books of frameworks follow JobChains, if their trace has stages or jobs that wait for
// jobs. It comes before their policies are made. Null if no book follows any.
[[nodiscard]] JobChains* chain_jobs(const Scenario& scenario, const Choices& choices,
                                    Census& census);

}  // namespace meseta
