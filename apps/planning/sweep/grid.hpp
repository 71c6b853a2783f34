// Grid holds all combinations of the values given with `--vary`. Each combination is called a cell,
// and each `--vary` flag is an axis.
//
// Cells are numbered so that the value of the last axis changes fastest, like the last digit of a
// counter.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::planning {

inline constexpr std::size_t kCellsMax = 10'000;

struct Axis {
  std::string path;
  // The values to try. There is at least one, and all are different.
  std::vector<std::string> values;
  std::vector<std::string> labels;  // For each value, the text that represents it in the results.
};

// Parses a `--vary` argument of the form `PATH=A,B,C`. A value can be a range, such as `1..5` or
// `0.5..2:0.25`. A comma inside brackets or quotes does not separate values.
[[nodiscard]] Result<Axis> parse_axis(const std::string& text);

// Returns the axis's values as numbers, for positioning them in a chart. Returns an empty list
// unless there are at least two values, they increase, and they are all numbers, all durations or
// all percentages.
std::vector<double> positions_on(const Axis& axis);

struct CellGroup {
  // The labels of the values that all cells of the group have in common.
  std::vector<std::string> labels;
  std::vector<std::size_t> cells;
};

class Grid {
 public:
  [[nodiscard]] Result<void> add(Axis axis);

  [[nodiscard]] const std::vector<Axis>& axes() const { return axes_; }
  [[nodiscard]] std::size_t cells() const { return cells_; }
  // Returns the index of the value that the cell has on this axis.
  [[nodiscard]] std::size_t step(std::size_t cell, std::size_t axis) const;
  // Returns the label of the cell's value on each axis.
  [[nodiscard]] std::vector<std::string> labels(std::size_t cell) const;
  [[nodiscard]] std::vector<std::string> overrides(std::size_t cell) const;

  // Returns the index of the axis that charts show horizontally. A numeric axis is preferred, and
  // then the axis with the most values. The grid must have at least one axis.
  [[nodiscard]] std::size_t main_axis() const;
  // Returns one group for each combination of values on the axes other than main_axis(). A group
  // lists its cells along the main axis. The grid must have at least one axis.
  [[nodiscard]] std::vector<CellGroup> lines() const;

 private:
  std::vector<Axis> axes_;
  std::size_t cells_ = 1;
};

// Joins the labels with commas, as in `a, b, c`.
std::string listed_labels(const std::vector<std::string>& labels);

}  // namespace meseta::planning
