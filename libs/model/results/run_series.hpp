// run_series.hpp has the course of a run: the contents of timeseries.csv and the chart of the
// summary.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

// The state at one time, and the peaks since the point before. Resources are in thousandths.
struct RunPoint {
  Duration at;  // From the start of the run.
  std::uint64_t pending = 0;
  std::uint64_t running = 0;
  std::int64_t cpus_milli = 0;  // Used by tasks, like mem (in MB) and gpus.
  std::int64_t mem_milli = 0;
  std::int64_t gpus_milli = 0;
  std::uint64_t finished = 0;  // Since the start.
  std::uint64_t lost = 0;      // Since the start.
  std::uint64_t agents_up = 0;
  std::uint64_t faults = 0;       // Active faults.
  std::uint64_t pending_max = 0;  // Peak since the point before, like running_max.
  std::uint64_t running_max = 0;

  friend bool operator==(const RunPoint&, const RunPoint&) = default;
};

// A line with the names of the columns, then a line for each point.
std::string run_csv(std::span<const RunPoint> points);

// Resources of the whole cluster, in thousandths.
struct Capacity {
  std::int64_t cpus_milli = 0;
  std::int64_t mem_milli = 0;
  std::int64_t gpus_milli = 0;
};

struct RunChartOptions {
  std::size_t width = 80;
  bool ascii = false;
};

// Utilization of the cluster, pending tasks, and faults if there were any. The points must have
// equal distances.
std::string run_chart(std::span<const RunPoint> points, const Capacity& capacity,
                      const RunChartOptions& options);

}  // namespace meseta
