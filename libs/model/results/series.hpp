// Series records the state of a run over time, as at most kPointsMax equally spaced points.
//
// The length of a run is not known in advance, so the interval between points starts small. When
// there are too many points, every second point is dropped and the interval doubles. Each point
// also holds the peak values since the previous point.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "model/results/usage.hpp"

namespace meseta {

struct Point {
  Time at;
  Usage::Amounts held{};      // The resources that running tasks use, in thousandths.
  std::uint64_t running = 0;  // The number of tasks that run on agents.
  // The number of tasks that wait to be launched. This count, `finished` and `lost` reflect what
  // the frameworks know.
  std::uint64_t pending = 0;
  std::uint64_t finished = 0;
  std::uint64_t lost = 0;
  std::uint32_t agents_up = 0;
  std::uint32_t faults = 0;  // The number of active faults.

  // The highest values of `running` and `pending` since the previous point.
  std::uint64_t running_max = 0;
  std::uint64_t pending_max = 0;
};

class Series {
 public:
  static constexpr std::size_t kPointsMax = 1'000;

  // `interval` is the initial time between two points.
  Series(Time start, Duration interval) : interval_(interval), next_(start) {}

  // Returns the time at which the next point is due.
  [[nodiscard]] Time next() const { return next_; }
  // Reports the current numbers of running and pending tasks, so that peaks between two points are
  // recorded.
  void see(std::uint64_t running, std::uint64_t pending) {
    running_max_ = std::max(running_max_, running);
    pending_max_ = std::max(pending_max_, pending);
  }
  // Adds the point that is due at next(). The value of `point.at` is overwritten.
  void add(Point point);
  // Adds the final point of the run, which need not fall on an interval. Does nothing unless
  // `point.at` is later than the last point.
  void close(Point point);

  [[nodiscard]] const std::vector<Point>& points() const { return points_; }

 private:
  void append(Point point);

  std::vector<Point> points_;
  std::uint64_t running_max_ = 0;  // The peak values since the last point.
  std::uint64_t pending_max_ = 0;
  Duration interval_;
  Time next_;
};

}  // namespace meseta
