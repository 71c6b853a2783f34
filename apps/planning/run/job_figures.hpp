// This file computes the metrics of a run's summary that describe the jobs of traces.
#pragma once

#include "engine/base/time.hpp"
#include "model/results/summary.hpp"
#include "model/workload/census.hpp"

namespace meseta::planning {

// Fills the job metrics of the whole run and of each framework. A job that is still waiting counts
// with its wait until `end`. `summary.frameworks_detail` must already list the frameworks.
void fill_job_figures(const Census& census, Time end, Summary& summary);

}  // namespace meseta::planning
