// The critical path is the least time in which any cluster runs the jobs that wait for each other.
#pragma once

#include "model/results/summary.hpp"
#include "model/workload/census.hpp"

namespace meseta::planning {

// Also warns of jobs that were never released. The summary must have its simulated time.
void fill_critical_path(const Census& census, Summary& summary);

}  // namespace meseta::planning
