// chart() draws time series as text, for a terminal.
//
//     cpus      100 % |      ▂▄▆███████▇▅▃
//                     | ▁▃▅▇█████████████████▆▂
//     pending     120 |█▅▂    ▁▁
//     faults          |          ×
//                      0 s                      10m
//
// A series is `height` rows of block characters, or of ASCII if the terminal has no others. All
// series cover the same time. Each column shows the mean of its part, or for marks whether there
// was any.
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
  std::vector<std::int64_t> values;  // At equal intervals, not negative.
  std::int64_t top = 0;              // Value that fills the height. 0: the largest value.
  std::string top_label;             // Label of `top`. Ignored for marks.
};

struct ChartOptions {
  std::size_t width = 80;  // Characters in a line, at least 40.
  std::size_t height = 3;
  bool ascii = false;
  Duration span;  // Time from the first to the last value.
};

// Ends with a line feed. Empty without series.
std::string chart(const std::vector<ChartSeries>& series, const ChartOptions& options);

}  // namespace meseta
