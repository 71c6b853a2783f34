// Estimate summarizes a quantity that was measured once for each of several seeds.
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
  // The 95 % confidence interval of the mean, with its lower end limited to 0. There is no interval
  // for a single value.
  std::optional<Interval> interval;
  double min = 0;
  double max = 0;
  // The median. It is set only if the values are possible outcomes of one event, as in
  // of_outcomes(). text() and words() then show the median and the range instead of the mean.
  std::optional<double> likely = {};

  // Summarizes `values`, which must not be empty and must not contain a negative number.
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
  // Formats the estimate as `1,200` if all values are equal. Otherwise the format is `1,200.4 ±
  // 12.5` for a mean, or `4 (3 to 6)` for a median.
  [[nodiscard]] std::string text() const;
  // Formats the estimate with a noun for use in a sentence, such as `1 task`, `about 1,200 tasks`
  // or `4 tasks (3 to 6)`.
  [[nodiscard]] std::string words(const std::string& noun) const;
  [[nodiscard]] bool is_one() const { return likely ? *likely == 1 : !varies() && mean == 1; }
  [[nodiscard]] PageChart::Point point() const;
  void write(JsonWriter& json) const;
};

// Formats a fraction as a percentage, such as `58.3 %`.
[[nodiscard]] std::string percent_text(double share);
// Writes `value` as a JSON number with at most six decimal places.
void write_decimal(JsonWriter& json, double value);

}  // namespace meseta::planning
