// job_terms() is what a framework with parallel jobs must know of the rest of its scenario.
#pragma once

#include <cstdint>

#include "model/scenario/scenario.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

// Whether all tasks of a job start together.
[[nodiscard]] bool starts_jobs_whole(const FrameworkSpec& framework);

// How the jobs of a framework get their room: by a launch for each task, by an allotment for each
// job, or from offers that it never answers.
enum class JobWay : std::uint8_t { Tasks, Allotments, Blocks };
[[nodiscard]] JobWay way_of_jobs(const Scenario& scenario, const FrameworkSpec& framework);

// `framework` is one of the scenario's, and starts jobs whole.
[[nodiscard]] JobRunner::Terms job_terms(const Scenario& scenario, const FrameworkSpec& framework);

}  // namespace meseta
