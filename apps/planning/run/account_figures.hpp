// Account figures are the waits of jobs by account, by QOS, and by the limit that held them back.
#pragma once

#include "planning/run/run_outcome.hpp"

namespace meseta::planning {

// `summary` must have its recorded figures.
void fill_account_figures(const EndedRun& run, const Census& census, Summary& summary);

}  // namespace meseta::planning
