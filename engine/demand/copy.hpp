// copy_of() chooses the free resources of an agent that make up one copy of a shape.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/demand/role_demand.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// The highest privileged port. Only root may listen on ports up to this number.
inline constexpr std::uint64_t kSystemPortMax = 1023;

// Returns the resources for one copy of the shape, chosen from `free`, or no value if the shape
// does not fit. The role must be allowed to use all of `free`. `turn` rotates the choice among free
// ports, so that a port is rarely reused right after its task has ended.
[[nodiscard]] std::optional<Resources> copy_of(const DemandShape& shape, const Resources& free,
                                               std::uint64_t turn);

// Returns the amount of each resource in one copy of the shape, including the number of ports.
[[nodiscard]] Quantities quantities_of(const DemandShape& shape);

}  // namespace meseta
