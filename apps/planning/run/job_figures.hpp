// job_figures.hpp makes the figures of a summary that are about the jobs of traces.
#pragma once

#include "engine/base/time.hpp"
#include "model/results/summary.hpp"
#include "model/workload/census.hpp"

namespace meseta::planning {

// A job that still waits counts with its time until `end`. The summary must have its frameworks.
void fill_job_figures(const Census& census, Time end, Summary& summary);

}  // namespace meseta::planning
