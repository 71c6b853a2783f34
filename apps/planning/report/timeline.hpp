// Timeline records a set of values that change over time, such as the number of used CPUs. Each
// such value is a gauge, and is stored as its mean over each of a series of equal intervals.
//
// If the length of the run is unknown, the intervals start short, and adjacent pairs are merged
// whenever there are too many. The cost of recording a change does not depend on how long the
// previous value lasted. Changes may be recorded out of time order. Memory use does not depend on
// the number of changes.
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
  // Whether a gauge also records its maximum in each interval. If it does, its changes must be
  // recorded in time order.
  enum class Peaks : std::uint8_t { No, Yes };

  // Creates a timeline with at most `points_max` intervals. If the run's `length` is known, it is
  // divided into `points_max` intervals from the start.
  Timeline(std::size_t points_max, std::optional<Duration> length);

  // Adds a gauge with the initial value 0, and returns its index.
  Gauge add(Peaks peaks = Peaks::No);
  void change(Gauge gauge, Duration at, double by);
  void set(Gauge gauge, Duration at, double level) {
    change(gauge, at, level - gauges_[gauge].level);
  }
  // Ends the recording at the time `end`, which must not be earlier than any recorded change. The
  // last interval may be shorter than the others.
  void close(Duration end);

  // The following four functions return the results, and may only be called after close().
  [[nodiscard]] Duration interval() const { return interval_; }
  [[nodiscard]] std::size_t points() const { return index_of(end_) + 1; }
  [[nodiscard]] std::vector<double> means(Gauge gauge) const;
  [[nodiscard]] std::vector<double> peaks(Gauge gauge) const;

 private:
  struct Cell {
    double change = 0;
    // The sum, over the changes in this interval, of each change multiplied by the nanoseconds that
    // remain until the interval ends.
    double area = 0;
  };
  struct Level {
    bool has_peaks = false;
    double level = 0;
    // One cell for each interval, up to the interval of the latest change.
    std::vector<Cell> cells;
    // For each interval, the highest value that the gauge had after a change in that interval.
    std::vector<double> peaks;
  };

  // Returns the index of the interval that contains `at`. A time on a boundary belongs to the
  // earlier interval.
  [[nodiscard]] std::size_t index_of(Duration at) const {
    return at.ns <= 0 ? 0 : static_cast<std::size_t>((at.ns - 1) / interval_.ns);
  }
  Duration make_room(Duration at);
  void merge_cell_pairs(Level& gauge) const;

  std::size_t points_max_;
  std::optional<Duration> length_;
  Duration interval_;
  Duration end_;
  std::vector<Level> gauges_;
};

}  // namespace meseta::planning
