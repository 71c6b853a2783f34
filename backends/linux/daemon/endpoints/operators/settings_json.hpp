// The JSON of the settings is what /rate-limits and /whitelist take and answer.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/limiter/rate_limits.hpp"

namespace meseta {

using Whitelist = std::optional<std::vector<Text>>;  // Absent: all agents are offered.

// An array of hostnames, or null. It is written in one line.
[[nodiscard]] Result<Whitelist> parse_whitelist_json(std::string_view text);
[[nodiscard]] std::string whitelist_json(const Whitelist& whitelist);

// parse_rate_limits_json() reads it as the same limits.
[[nodiscard]] std::string rate_limits_json(const RateLimits& limits);

}  // namespace meseta
