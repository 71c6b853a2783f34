// Series is the course of a run, at up to kPointsMax points at equal intervals.
//
// The length of a run is not known beforehand. So the interval begins small. When there are too
// many points, every second one is dropped and the interval doubles. Each point has the peaks since
// the point before it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "model/results/usage.hpp"

namespace meseta {

struct Point {
  Time at;
  Usage::Amounts held{};      // Used by running tasks, in thousandths.
  std::uint64_t running = 0;  // On agents.
  std::uint64_t pending = 0;  // As the frameworks know them, like finished and lost.
  std::uint64_t finished = 0;
  std::uint64_t lost = 0;
  std::uint32_t agents_up = 0;
  std::uint32_t faults = 0;  // Active faults.

  // Peaks of running and pending since the point before.
  std::uint64_t running_max = 0;
  std::uint64_t pending_max = 0;
};

class Series {
 public:
  static constexpr std::size_t kPointsMax = 1'000;

  // `interval` is the first distance of the points.
  Series(Time start, Duration interval) : interval_(interval), next_(start) {}

  // Time of the next point.
  [[nodiscard]] Time next() const { return next_; }
  // Says how many tasks there are until the next call.
  void see(std::uint64_t running, std::uint64_t pending) {
    running_max_ = std::max(running_max_, running);
    pending_max_ = std::max(pending_max_, pending);
  }
  // Adds the point for next().
  void add(Point point);
  // Adds the end of the run, at any time.
  void close(Point point);

  [[nodiscard]] const std::vector<Point>& points() const { return points_; }

 private:
  void append(Point point);

  std::vector<Point> points_;
  std::uint64_t running_max_ = 0;  // Since the last point.
  std::uint64_t pending_max_ = 0;
  Duration interval_;
  Time next_;
};

}  // namespace meseta
