// This file validates and converts the resource amounts and durations that clients send.
//
// Clients write both as floating-point numbers. The engine counts in thousandths and nanoseconds.
#pragma once

#include <string>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/quantity.hpp"

namespace meseta::api {

// The longest duration. Longer durations are clamped to this value.
inline constexpr Duration kDurationMax = days(36'525);

// Converts seconds to a Duration. Fails for a negative number and for NaN.
[[nodiscard]] Result<Duration> duration(double seconds);

[[nodiscard]] inline double seconds_of(Time time) { return static_cast<double>(time.ns) / 1e9; }

// Converts `value` to a Quantity, rounded to thousandths as in Mesos. Fails for a negative number,
// for NaN, and for more than kQuantityMax.
[[nodiscard]] Result<Quantity> quantity(double value);

[[nodiscard]] inline double number_of(Quantity amount) {
  return static_cast<double>(amount.milli) / 1e3;
}

// Returns the shortest text that parses back to exactly `value`.
[[nodiscard]] std::string to_string(double value);

}  // namespace meseta::api
