// job_terms() is what a framework with parallel jobs must know of the rest of its scenario.
#pragma once

#include "model/scenario/scenario.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

// Whether all tasks of a job start together.
[[nodiscard]] bool starts_jobs_whole(const FrameworkSpec& framework);

// `framework` is one of the scenario's, and starts jobs whole.
[[nodiscard]] JobRunner::Terms job_terms(const Scenario& scenario, const FrameworkSpec& framework);

}  // namespace meseta
