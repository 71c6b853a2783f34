// job_terms() is what a framework with parallel jobs must know of the rest of its scenario.
#pragma once

#include <optional>
#include <string>

#include "model/scenario/scenario.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

// Whether all tasks of a job start together.
[[nodiscard]] bool starts_jobs_whole(const FrameworkSpec& framework);

// Why each task of a parallel job must go through the master, even with `detail: placement`. No
// value if there is no such job, or no reason.
[[nodiscard]] std::optional<std::string> jobs_need_master(const Scenario& scenario);

// `framework` is one of the scenario's, and starts jobs whole.
[[nodiscard]] JobRunner::Terms job_terms(const Scenario& scenario, const FrameworkSpec& framework);

}  // namespace meseta
