// A job is too large if it would not fit into the empty cluster. Its wait is only the rest of the
// run, which says nothing about the other jobs.
#pragma once

#include "model/results/summary.hpp"
#include "model/scenario/scenario.hpp"
#include "model/workload/census.hpp"

namespace meseta::planning {

// At the end of a run: marks those that wait in their books, and warns of them.
void mark_large_jobs(const Scenario& scenario, Census& census, Summary& summary);

}  // namespace meseta::planning
