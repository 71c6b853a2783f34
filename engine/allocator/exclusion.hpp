// Exclusion is the reason why an agent is never offered to a client, regardless of the agent's free
// resources.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace meseta {

enum class Exclusion : std::uint8_t { NotWhitelisted, GpuAgent, RemoteRegion, Constraints, Policy };

// Returns a short phrase for the exclusion, such as `GPU agent`. exclusions.hpp explains each
// exclusion.
[[nodiscard]] std::string_view to_string(Exclusion exclusion);

// The maximum number of hostnames in a whitelist.
inline constexpr std::size_t kWhitelistMax = 1'000'000;

}  // namespace meseta
