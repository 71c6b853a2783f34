// DailyCycle is how the rate of arrivals depends on the hour of the day.
//
// It converts between two clocks. The even clock runs fast in busy hours and slowly in quiet ones,
// so that jobs arrive on it at the same rate all day. Both clocks begin with the first hour.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/base/time.hpp"

namespace meseta {

class DailyCycle {
 public:
  // In a shorter recording, a cycle cannot be told from chance. Then all hours are the same.
  static constexpr Duration kLengthMin = days(2);

  // Fitted to arrivals within [0, length].
  DailyCycle(std::span<const Duration> arrivals, Duration length);

  [[nodiscard]] Duration even_time(Duration real) const;
  [[nodiscard]] Duration real_time(Duration even) const;

 private:
  static constexpr std::size_t kHours = 24;

  // When each hour begins on the even clock, and when the day ends.
  std::array<Duration, kHours + 1> begins_;
};

}  // namespace meseta
