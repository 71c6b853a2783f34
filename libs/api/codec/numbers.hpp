// Numbers: which amounts and durations may a client write?
//
// Clients write both as floating-point numbers. The engine counts in thousandths and nanoseconds.
#pragma once

#include <string>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/quantity.hpp"

namespace meseta::api {

inline constexpr Duration kDurationMax = days(36'525);  // Longer durations are cut to this.

// Refuses a negative number, and NaN.
[[nodiscard]] Result<Duration> duration(double seconds);

[[nodiscard]] inline double seconds_of(Time time) { return static_cast<double>(time.ns) / 1e9; }

// Rounded to thousandths as in Mesos. Refuses a negative number, NaN, and more than kQuantityMax.
[[nodiscard]] Result<Quantity> quantity(double value);

[[nodiscard]] inline double number_of(Quantity amount) {
  return static_cast<double>(amount.milli) / 1e3;
}

// The shortest text that reads back as the same number.
[[nodiscard]] std::string to_string(double value);

}  // namespace meseta::api
