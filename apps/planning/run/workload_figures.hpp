// WorkloadFigures describe jobs without a cluster: when they arrive, how large they are and how
// long they run. docs/reference/traces.md defines them.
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

  std::string key;    // In JSON.
  std::string label;  // In the table.
  Unit unit = Unit::Number;
  std::optional<double> value;  // Without: there is nothing to measure.
};

// Ordered by submission.
using JobList = std::span<const TraceJob* const>;

// Always the same figures in the same order. Days count from `start`, which no job is before.
[[nodiscard]] std::vector<WorkloadFigure> workload_figures(JobList jobs, Duration start);

// How much the distributions of gaps, sizes and durations differ, from 0 to 1: the largest
// difference between the shares of jobs that are below some value (Kolmogorov and Smirnov).
[[nodiscard]] std::vector<WorkloadFigure> workload_distances(JobList recorded, JobList drawn);

}  // namespace meseta::planning
