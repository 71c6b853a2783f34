// parse_qps() parses a rate in calls per second and returns the interval between calls.
#pragma once

#include <string_view>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

// Parses a decimal number with at most 18 digits, such as `55.5` or `1e-3`, as calls per second.
// Returns 1 / qps in nanoseconds, computed exactly and rounded up, so that the rate is never
// exceeded. Returns an error if the number is not positive, or if the interval is outside the range
// from kRateIntervalMin to kRateIntervalMax.
[[nodiscard]] Result<Duration> parse_qps(std::string_view text);

}  // namespace meseta
