// job_terms() derives the settings of a framework that runs parallel jobs from the rest of the
// scenario.
#pragma once

#include <cstdint>

#include "model/scenario/scenario.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

// Returns true if the framework replays a trace and starts all tasks of each job at the same time.
[[nodiscard]] bool starts_jobs_whole(const FrameworkSpec& framework);

// How the jobs of a framework get their resources. With Tasks, the framework launches each task.
// With Allotments, the master allots the resources of a whole job at once. With Blocks, the
// framework keeps its offers without answering them and places jobs in those offers itself.
enum class JobMode : std::uint8_t { Tasks, Allotments, Blocks };
[[nodiscard]] JobMode job_mode_of(const Scenario& scenario, const FrameworkSpec& framework);

// Returns the JobRunner settings for `framework`, which must belong to `scenario` and satisfy
// starts_jobs_whole().
[[nodiscard]] JobRunner::Terms job_terms(const Scenario& scenario, const FrameworkSpec& framework);

}  // namespace meseta
