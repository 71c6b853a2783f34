// Timeline is a set of levels over time, such as the used CPUs, each as its mean in equal
// intervals.
//
// If the length of the run is not known, the intervals begin short, and two become one whenever
// there are too many. A change costs the same however long the level has lasted, and changes may
// come in any order of time. The memory does not depend on their number.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta::planning {

class Timeline {
 public:
  using Gauge = std::size_t;
  enum class Peaks : std::uint8_t { No, Yes };  // Peaks need changes in the order of time.

  // There are never more than `points_max` intervals, and exactly so many if `length` is known.
  Timeline(std::size_t points_max, std::optional<Duration> length);

  // A new level, which is 0.
  Gauge add(Peaks peaks = Peaks::No);
  void change(Gauge gauge, Duration at, double by);
  void set(Gauge gauge, Duration at, double level) {
    change(gauge, at, level - gauges_[gauge].level);
  }
  // The run ends at this time, which is not before any change. The last interval may be shorter
  // than the others.
  void close(Duration end);

  // After close().
  [[nodiscard]] Duration interval() const { return interval_; }
  [[nodiscard]] std::size_t points() const { return index_of(end_) + 1; }
  [[nodiscard]] std::vector<double> means(Gauge gauge) const;
  [[nodiscard]] std::vector<double> peaks(Gauge gauge) const;

 private:
  struct Cell {
    double change = 0;
    double area = 0;  // Sum of each change times the nanoseconds until the interval ends.
  };
  struct Level {
    bool has_peaks = false;
    double level = 0;
    std::vector<Cell> cells;    // Up to the last change.
    std::vector<double> peaks;  // The highest level after a change in each interval.
  };

  // An interval includes its end.
  [[nodiscard]] std::size_t index_of(Duration at) const {
    return at.ns <= 0 ? 0 : static_cast<std::size_t>((at.ns - 1) / interval_.ns);
  }
  Duration make_room(Duration at);
  void join_pairs(Level& gauge) const;

  std::size_t points_max_;
  std::optional<Duration> length_;
  Duration interval_;
  Duration end_;
  std::vector<Level> gauges_;
};

}  // namespace meseta::planning
