// Grid is all combinations of the values of `--vary`. Each combination is a cell.
//
// Cells are numbered like the digits of a number: the last axis changes fastest.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::planning {

inline constexpr std::size_t kCellsMax = 10'000;

struct Axis {
  std::string path;
  std::vector<std::string> values;  // At least one, all different.
  std::vector<std::string> labels;  // Of the values, in results.
};

// `PATH=A,B,C`. A value can be a range, `1..5` or `0.5..2:0.25`. Commas in brackets and quotes are
// a part of their value.
[[nodiscard]] Result<Axis> parse_axis(const std::string& text);

// Empty unless all values are numbers, durations or percentages, and rise.
std::vector<double> positions_on(const Axis& axis);

struct CellGroup {
  std::vector<std::string> labels;  // That its cells have in common.
  std::vector<std::size_t> cells;
};

class Grid {
 public:
  [[nodiscard]] Result<void> add(Axis axis);

  [[nodiscard]] const std::vector<Axis>& axes() const { return axes_; }
  [[nodiscard]] std::size_t cells() const { return cells_; }
  // The index of the cell's value on this axis.
  [[nodiscard]] std::size_t step(std::size_t cell, std::size_t axis) const;
  // One for each axis.
  [[nodiscard]] std::vector<std::string> labels(std::size_t cell) const;
  [[nodiscard]] std::vector<std::string> overrides(std::size_t cell) const;

  // These two need an axis. The main one has the most values, and is numeric if any is.
  [[nodiscard]] std::size_t main_axis() const;
  // For each combination of the other axes: the cells along the main one.
  [[nodiscard]] std::vector<CellGroup> lines() const;

 private:
  std::vector<Axis> axes_;
  std::size_t cells_ = 1;
};

// `a, b, c`
std::string listed_labels(const std::vector<std::string>& labels);

}  // namespace meseta::planning
