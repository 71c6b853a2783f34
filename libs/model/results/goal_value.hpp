// parse_goal_value() reads the value of a goal, in the unit of the number that it is compared with.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "model/results/measure.hpp"

namespace meseta {

struct GoalValue {
  std::int64_t bound = 0;  // The value is bound / 10^decimals, or nanoseconds for a duration.
  unsigned decimals = 0;
};

// The error is what was expected: `an integer`, `a duration such as 5s`.
[[nodiscard]] tl::expected<GoalValue, std::string> parse_goal_value(std::string_view text,
                                                                    const Measure& measure);

}  // namespace meseta
