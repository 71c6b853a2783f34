// run_series.hpp formats the time series of a run, both as the file timeseries.csv and as the chart
// in the summary.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

// The state of the cluster at one time, and the peak values since the previous point. Resource
// amounts are in thousandths.
struct RunPoint {
  Duration at;  // The time since the start of the run.
  std::uint64_t pending = 0;
  std::uint64_t running = 0;
  // The CPUs that tasks use. The next two fields hold the used memory (in MB) and the used GPUs.
  std::int64_t cpus_milli = 0;
  std::int64_t mem_milli = 0;
  std::int64_t gpus_milli = 0;
  std::uint64_t finished = 0;  // The number of tasks that have finished since the start of the run.
  std::uint64_t lost = 0;      // The number of tasks that were lost since the start of the run.
  std::uint64_t agents_up = 0;
  std::uint64_t faults = 0;  // The number of active faults.
  // The highest value of `pending` since the previous point. `running_max` is the highest value of
  // `running` in the same period.
  std::uint64_t pending_max = 0;
  std::uint64_t running_max = 0;

  friend bool operator==(const RunPoint&, const RunPoint&) = default;
};

// Returns the points as CSV: a header line, then one line for each point.
std::string run_csv(std::span<const RunPoint> points);

// The total resources of the cluster, in thousandths.
struct Capacity {
  std::int64_t cpus_milli = 0;
  std::int64_t mem_milli = 0;
  std::int64_t gpus_milli = 0;
};

struct RunChartOptions {
  std::size_t width = 80;
  bool ascii = false;
};

// Returns a text chart of the cluster's utilization, the number of pending tasks, and any faults.
// The points must be equally spaced in time.
std::string run_chart(std::span<const RunPoint> points, const Capacity& capacity,
                      const RunChartOptions& options);

}  // namespace meseta
