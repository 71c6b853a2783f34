#include "planning/report/timeline.hpp"

#include <algorithm>

namespace meseta::planning {

namespace {

Duration first_interval(std::size_t points, std::optional<Duration> length) {
  // This is 125 microseconds, so that three doublings give exactly one millisecond.
  constexpr Duration kShortest{125'000};
  return length ? Duration{(length->ns - 1) / static_cast<std::int64_t>(points) + 1} : kShortest;
}

}  // namespace

Timeline::Timeline(std::size_t points_max, std::optional<Duration> length)
    : points_max_(points_max),
      length_(length),
      interval_(std::max(first_interval(points_max, length), Duration{1})) {}

Timeline::Gauge Timeline::add(Peaks peaks) {
  gauges_.push_back({.has_peaks = peaks == Peaks::Yes});
  return gauges_.size() - 1;
}

void Timeline::merge_cell_pairs(Level& gauge) const {
  const std::size_t pairs = (gauge.cells.size() + 1) / 2;
  gauge.cells.resize(2 * pairs);
  if (gauge.has_peaks) gauge.peaks.resize(2 * pairs);
  for (std::size_t i = 0; i < pairs; ++i) {
    const Cell first = gauge.cells[2 * i];
    const Cell second = gauge.cells[2 * i + 1];
    gauge.cells[i] = {first.change + second.change,
                      first.area + first.change * static_cast<double>(interval_.ns) + second.area};
    if (gauge.has_peaks) gauge.peaks[i] = std::max(gauge.peaks[2 * i], gauge.peaks[2 * i + 1]);
  }
  gauge.cells.resize(pairs);
  if (gauge.has_peaks) gauge.peaks.resize(pairs);
}

// Clamps `at` to the duration of the run, merges intervals until the timeline covers that time, and
// returns the clamped time.
Duration Timeline::make_room(Duration at) {
  at = std::max(std::min(at, length_.value_or(at)), Duration{});
  while (index_of(at) >= points_max_) {
    for (Level& gauge : gauges_) merge_cell_pairs(gauge);
    interval_.ns *= 2;
  }
  return at;
}

void Timeline::change(Gauge gauge, Duration at, double by) {
  if (by == 0) return;
  at = make_room(at);
  Level& changed = gauges_[gauge];
  const std::size_t index = index_of(at);
  if (index >= changed.cells.size()) changed.cells.resize(index + 1);
  const std::int64_t into = at.ns - static_cast<std::int64_t>(index) * interval_.ns;
  changed.level += by;
  changed.cells[index].change += by;
  changed.cells[index].area += by * static_cast<double>(interval_.ns - into);
  if (!changed.has_peaks) return;
  changed.peaks.resize(changed.cells.size());
  changed.peaks[index] = std::max(changed.peaks[index], changed.level);
}

void Timeline::close(Duration end) { end_ = make_room(end); }

std::vector<double> Timeline::means(Gauge gauge) const {
  const std::vector<Cell>& cells = gauges_[gauge].cells;
  std::vector<double> means(points());
  double level = 0;
  for (std::size_t i = 0; i < means.size(); ++i) {
    const Cell cell = i < cells.size() ? cells[i] : Cell{};
    const std::int64_t left = end_.ns - static_cast<std::int64_t>(i) * interval_.ns;
    const std::int64_t length = std::clamp<std::int64_t>(left, 1, interval_.ns);
    const double area = cell.area - cell.change * static_cast<double>(interval_.ns - length);
    means[i] = std::max(0.0, level + area / static_cast<double>(length));
    level += cell.change;
  }
  return means;
}

std::vector<double> Timeline::peaks(Gauge gauge) const {
  const Level& of = gauges_[gauge];
  std::vector<double> peaks(points());
  double level = 0;
  for (std::size_t i = 0; i < peaks.size(); ++i) {
    peaks[i] = level;
    if (i >= of.peaks.size()) continue;
    peaks[i] = std::max(level, of.peaks[i]);
    level += of.cells[i].change;
  }
  return peaks;
}

}  // namespace meseta::planning
