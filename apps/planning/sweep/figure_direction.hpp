// Direction says whether a higher or a lower value of a metric is better. A sweep needs it to rank
// settings and to find the worst fault.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace meseta::planning {

enum class Direction : std::uint8_t { LowerIsBetter, HigherIsBetter };

// Returns the direction of a column such as `availability` or `waiting.p99 for web`. Returns
// nullopt for an unknown metric. A test checks that each metric of a summary has a direction.
[[nodiscard]] std::optional<Direction> direction_of(std::string_view column);

}  // namespace meseta::planning
