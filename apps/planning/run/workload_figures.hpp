// This file computes statistics of a list of jobs, independent of any cluster: when the jobs
// arrive, how large they are and how long they run. docs/reference/traces.md defines the
// statistics.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/traces/trace.hpp"

namespace meseta::planning {

struct WorkloadFigure {
  enum class Unit : std::uint8_t { Number, Fraction, Seconds };

  std::string key;    // The name of the statistic in JSON.
  std::string label;  // The name of the statistic in the printed table.
  Unit unit = Unit::Number;
  std::optional<double> value;  // The value, or nullopt if there is nothing to measure.
};

// A list of jobs, sorted by submission time.
using JobList = std::span<const TraceJob* const>;

// Returns the statistics of `jobs`, always the same statistics in the same order. The hours of a
// day are counted from `start`, and no job may be submitted before `start`.
[[nodiscard]] std::vector<WorkloadFigure> workload_figures(JobList jobs, Duration start);

// Returns how much two job lists differ in the gaps between submissions, in job sizes and in
// durations. Each value is the Kolmogorov-Smirnov distance, from 0 to 1: the largest difference
// between the two cumulative distributions.
[[nodiscard]] std::vector<WorkloadFigure> workload_distances(JobList recorded, JobList drawn);

}  // namespace meseta::planning
