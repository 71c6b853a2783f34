// This file finds the jobs that are too large, which means that they would not fit even into the
// empty cluster. Such a job simply waits until the run ends, so its wait says nothing about the
// waits of other jobs.
#pragma once

#include "model/results/summary.hpp"
#include "model/scenario/scenario.hpp"
#include "model/workload/census.hpp"

namespace meseta::planning {

// Marks the waiting jobs that are too large in the census, and adds a warning about them to
// `summary`. Call this at the end of a run.
void mark_large_jobs(const Scenario& scenario, Census& census, Summary& summary);

}  // namespace meseta::planning
