// parse_goal_value() parses the value in a goal, using the unit of the measure that the goal
// compares it with.
#pragma once

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

#include "model/results/measure.hpp"

namespace meseta {

struct GoalValue {
  // The value is bound / 10^decimals. For a duration, `bound` is in nanoseconds.
  std::int64_t bound = 0;
  unsigned decimals = 0;
};

// Parses `text` as a value in the unit of `measure`. On failure, the error describes the expected
// input, such as `an integer such as 100`.
[[nodiscard]] std::expected<GoalValue, std::string> parse_goal_value(std::string_view text,
                                                                     const Measure& measure);

}  // namespace meseta
