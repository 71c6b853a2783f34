// These functions read and write the JSON of the endpoints /rate-limits and /whitelist.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/limiter/rate_limits.hpp"

namespace meseta {

// The hostnames of the agents whose resources may be offered. Unset means that all agents are
// offered.
using Whitelist = std::optional<std::vector<Text>>;

// The JSON of a whitelist is an array of hostnames, or null for all agents. whitelist_json() writes
// it as a single line.
[[nodiscard]] Result<Whitelist> parse_whitelist_json(std::string_view text);
[[nodiscard]] std::string whitelist_json(const Whitelist& whitelist);

// Returns the limits as JSON that parse_rate_limits_json() reads back as exactly the same limits.
[[nodiscard]] std::string rate_limits_json(const RateLimits& limits);

}  // namespace meseta
