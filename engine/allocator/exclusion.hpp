// Exclusion is the reason why an agent is never offered to a client, whatever is free there.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace meseta {

enum class Exclusion : std::uint8_t { NotWhitelisted, GpuAgent, RemoteRegion, Constraints, Policy };

// A phrase such as `GPU agent`. See exclusions.hpp for the meaning of each.
[[nodiscard]] std::string_view to_string(Exclusion exclusion);

// The most hostnames that a whitelist can have.
inline constexpr std::size_t kWhitelistMax = 1'000'000;

}  // namespace meseta
