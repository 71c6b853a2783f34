// DailyCycle describes how the arrival rate of jobs depends on the hour of the day.
//
// It converts between real time and an artificial clock, called the even clock. The even clock runs
// fast in busy hours and slowly in quiet hours, so that by this clock jobs arrive at the same rate
// all day. Both clocks start at zero in the first hour of the trace.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/base/time.hpp"

namespace meseta {

class DailyCycle {
 public:
  // The shortest recording in which a daily cycle can be distinguished from chance. For a shorter
  // recording, all hours get the same rate.
  static constexpr Duration kLengthMin = days(2);

  // Estimates the rate of each hour from the arrival times, which must be in [0, length].
  DailyCycle(std::span<const Duration> arrivals, Duration length);

  [[nodiscard]] Duration even_time(Duration real) const;
  [[nodiscard]] Duration real_time(Duration even) const;

 private:
  static constexpr std::size_t kHours = 24;

  // The time on the even clock at which each hour of the day begins. The last element is the end of
  // the day.
  std::array<Duration, kHours + 1> begins_;
};

}  // namespace meseta
