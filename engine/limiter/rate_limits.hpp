// This file defines the bounds of RateLimits, and the functions that validate rate limits and parse
// them from JSON.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/resources/rate_limits.hpp"

namespace meseta {

// The default number of calls that the queue of a rate limit can hold.
inline constexpr std::uint32_t kCapacityDefault = 10'000;
inline constexpr std::uint32_t kCapacityMax = 1'000'000;
// The maximum sum of the capacities of all queues.
inline constexpr std::uint64_t kCapacitySumMax = 10'000'000;
// The maximum number of principals that can have their own limit.
inline constexpr std::size_t kRateLimitsMax = 10'000;
inline constexpr std::size_t kPrincipalBytesMax = 255;

// Checks that the limits are within their bounds. An error message begins with the field's name in
// Mesos, as in `limits[1].qps: ...`.
[[nodiscard]] Result<void> validate(const RateLimits& limits);

// Parses the JSON format of the Mesos flag `rate_limits`, extended by the field
// `soft_limit_percent`:
//
//     {"limits":[{"principal":"foo","qps":55.5,"capacity":100000},{"principal":"bar"}],
//      "aggregate_default_qps":33.3,"aggregate_default_capacity":1000}
//
// Unknown fields, values of the wrong type, and limits that validate() rejects are errors. An error
// message begins with the field's name, preceded by `column N: ` if the error is about a single
// value.
[[nodiscard]] Result<RateLimits> parse_rate_limits_json(std::string_view text);

}  // namespace meseta
