// drawn_days() generates a workload by putting the days of a recorded trace in a random order. The
// head and the tail are the parts of the trace before the first and after the last whole day.
//
//     recorded  head | 1 | 2 | 3 | tail
//     drawn     head | 3 | 1 | 2 | tail, rest of a day, head | 2 | 3 | ...
//
// 1. The trace is cut into days at the hour at which the fewest tasks run. Each job keeps its time
//    of day.
// 2. Every job is drawn once before any job is drawn again. The exception is the rest of a day
//    after the tail, which is filled from a random day.
// 3. With a scale of 2.3, the result is two such workloads plus 30 % of the jobs of a third one.
#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "model/traces/workload_model.hpp"

namespace meseta {

// One drawn job: its arrival time, counted from the first submission in the trace, and its index in
// the `which` argument of drawn_days().
using DrawnArrival = std::pair<Duration, std::uint32_t>;

// Draws the arrivals of a workload from the jobs whose indices are in `which`. `jobs` must cover at
// least two days. `jobs`, `which` and the result are ordered by submission time.
[[nodiscard]] std::vector<DrawnArrival> drawn_days(std::span<const TraceJob> jobs,
                                                   std::span<const std::uint32_t> which,
                                                   const WorkloadModel::Options& options,
                                                   const Choices& choices);

}  // namespace meseta
