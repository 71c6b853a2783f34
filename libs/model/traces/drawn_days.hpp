// drawn_days() is a workload of recorded days in a random order.
//
//     recorded  head | 1 | 2 | 3 | tail
//     drawn     head | 3 | 1 | 2 | tail, rest of a day, head | 2 | 3 | ...
//
// 1. Days are cut at the hour at which the fewest tasks run. A job keeps its time of the day.
// 2. Each job is drawn once before any is drawn again, but for the rest of a day after the tail.
// 3. A scale of 2.3 is two such workloads, and 30 % of the jobs of a third.
#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "model/traces/workload_model.hpp"

namespace meseta {

// The time since the first of all jobs, and an index in `which`.
using DrawnArrival = std::pair<Duration, std::uint32_t>;

// `jobs` cover at least two days. They, `which` and the result are ordered by submission.
[[nodiscard]] std::vector<DrawnArrival> drawn_days(std::span<const TraceJob> jobs,
                                                   std::span<const std::uint32_t> which,
                                                   const WorkloadModel::Options& options,
                                                   const Choices& choices);

}  // namespace meseta
