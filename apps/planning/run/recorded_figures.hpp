// recorded_figures() is a run beside what the real cluster did with the same jobs.
//
// Only jobs with a recorded wait count, of traces that are neither scaled, shuffled nor modelled.
// If the scenario's duration has ended the run, both sides count until that time.
#pragma once

#include "model/results/summary.hpp"
#include "model/workload/census.hpp"
#include "planning/run/run_outcome.hpp"

namespace meseta::planning {

[[nodiscard]] RecordedFigures recorded_figures(const EndedRun& run, const Census& census);
// Empty unless several frameworks have jobs.
[[nodiscard]] std::map<std::uint32_t, RecordedFigures> recorded_by_framework(const EndedRun& run,
                                                                             const Census& census);

}  // namespace meseta::planning
