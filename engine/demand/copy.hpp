// copy_of() is the choice of the free resources of an agent that make one copy of a shape.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/demand/role_demand.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

inline constexpr std::uint64_t kSystemPortMax = 1023;  // Only root may listen up to this port.

// No value if `free` has no room. The role must be allowed to use all of `free`. `turn` chooses
// among free ports, so that a port is rarely used again right after its task has ended.
[[nodiscard]] std::optional<Resources> copy_of(const DemandShape& shape, const Resources& free,
                                               std::uint64_t turn);

// The amounts of each copy, with its ports.
[[nodiscard]] Quantities quantities_of(const DemandShape& shape);

}  // namespace meseta
