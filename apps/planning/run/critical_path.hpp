// This file computes the critical path of jobs that depend on each other. Its length is the
// shortest time in which any cluster, however large, can run these jobs.
#pragma once

#include "model/results/summary.hpp"
#include "model/workload/census.hpp"

namespace meseta::planning {

// Fills `summary.critical_path`, and adds a warning if jobs were never submitted because a job that
// they depend on did not end. `summary.simulated` must already be set.
void fill_critical_path(const Census& census, Summary& summary);

}  // namespace meseta::planning
