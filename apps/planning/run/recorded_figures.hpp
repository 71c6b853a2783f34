// recorded_figures() compares a simulated run with what the real cluster did with the same jobs.
//
// Only jobs that have a recorded wait are compared, and only if their trace is not scaled, shuffled
// or used as a model. If the run ended at the scenario's `duration`, both sides are measured only
// up to that time.
#pragma once

#include "model/results/summary.hpp"
#include "model/workload/census.hpp"
#include "planning/run/run_outcome.hpp"

namespace meseta::planning {

[[nodiscard]] RecordedFigures recorded_figures(const EndedRun& run, const Census& census);
// Returns the comparison with the real cluster separately for each framework. The result is empty
// unless at least two frameworks have jobs.
[[nodiscard]] std::map<std::uint32_t, RecordedFigures> recorded_by_framework(const EndedRun& run,
                                                                             const Census& census);

}  // namespace meseta::planning
