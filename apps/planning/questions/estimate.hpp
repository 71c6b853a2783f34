// Estimate is a figure that was measured with each of several seeds.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "planning/report/figure_page.hpp"
#include "planning/trials/confidence.hpp"
#include "text/json_writer.hpp"

namespace meseta::planning {

struct Estimate {
  double mean = 0;
  std::optional<Interval> interval;  // Of the mean, not below 0. None for a single value.
  double min = 0;
  double max = 0;
  // The median, if the seeds are possible outcomes of one event. Texts then give it with the range.
  std::optional<double> likely = {};

  // There must be a value, and none is negative.
  [[nodiscard]] static Estimate of(std::span<const double> values);
  [[nodiscard]] static Estimate of_outcomes(std::vector<double> values);
  template <class Sample, class Get>
  [[nodiscard]] static Estimate of(const std::vector<Sample>& samples, Get get,
                                   bool outcomes = false) {
    std::vector<double> values;
    values.reserve(samples.size());
    for (const Sample& sample : samples) values.push_back(static_cast<double>(get(sample)));
    return outcomes ? of_outcomes(std::move(values)) : of(values);
  }

  [[nodiscard]] bool varies() const { return min < max; }
  // `1,200`, or `1,200.4 ± 12.5` or `4 (3 to 6)` if it varies.
  [[nodiscard]] std::string text() const;
  // For a sentence: `1 task`, `about 1,200 tasks`, `4 tasks (3 to 6)`.
  [[nodiscard]] std::string words(const std::string& noun) const;
  [[nodiscard]] bool is_one() const { return likely ? *likely == 1 : !varies() && mean == 1; }
  [[nodiscard]] PageChart::Point point() const;
  void write(JsonWriter& json) const;
};

// `58.3 %`
[[nodiscard]] std::string percent_text(double share);
// With at most six decimals.
void write_decimal(JsonWriter& json, double value);

}  // namespace meseta::planning
