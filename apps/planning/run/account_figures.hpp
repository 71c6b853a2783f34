// This file computes the waits of jobs grouped by Slurm account, by quality of service (QOS), and
// by the limit that delayed the jobs.
#pragma once

#include "planning/run/run_outcome.hpp"

namespace meseta::planning {

// Fills `summary.accounts`, `summary.qos` and `summary.limits`. `summary.recorded` must already be
// filled.
void fill_account_figures(const EndedRun& run, const Census& census, Summary& summary);

}  // namespace meseta::planning
