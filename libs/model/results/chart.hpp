// chart() draws time series as text, for a terminal.
//
//     cpus      100 % |      ▂▄▆███████▇▅▃
//                     | ▁▃▅▇█████████████████▆▂
//     pending     120 |█▅▂    ▁▁
//     faults          |          ×
//                      0 s                      10m
//
// Each series is drawn as `height` rows of Unicode block characters, or of ASCII characters if the
// terminal supports only ASCII. All series cover the same time span. Each column shows the mean
// over its time interval. In a series of marks, a column shows whether any mark falls into its
// interval.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

struct ChartSeries {
  enum class Style : std::uint8_t { Levels, Marks };

  std::string label;
  Style style = Style::Levels;
  // The values, sampled at equal intervals. They must not be negative.
  std::vector<std::int64_t> values;
  // The value that fills the whole height. If it is 0, the largest value is used.
  std::int64_t top = 0;
  std::string top_label;  // The axis label for `top`. It is ignored for Style::Marks.
};

struct ChartOptions {
  std::size_t width = 80;  // The number of characters in a line. Values below 40 count as 40.
  std::size_t height = 3;
  bool ascii = false;
  Duration span;  // The time from the first value to the last value.
};

// Returns the chart as lines of text, each of which ends with a line feed. Returns an empty string
// if `series` is empty.
std::string chart(const std::vector<ChartSeries>& series, const ChartOptions& options);

}  // namespace meseta
