// validate_demand() checks a demand, and compile_shape() compiles and checks the constraints of one
// shape.
//
// An error message begins with the path of the invalid field, as in `shapes[2].count: `.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "engine/base/result.hpp"
#include "engine/constraints/constraint_filter.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta {

inline constexpr std::size_t kShapesMax = 1024;  // The maximum number of shapes in one demand.
inline constexpr std::size_t kShapeNameSizeMax = 256;  // The maximum length of a name, in bytes.
// The maximum number of resource entries in one shape.
inline constexpr std::size_t kShapeEntriesMax = 64;
inline constexpr std::uint32_t kShapePortsMax = 1024;
inline constexpr std::uint32_t kShapeCountMax = 10'000'000;
inline constexpr std::uint32_t kOfferCopiesMax = 100'000;

// Returns an error if the demand is invalid. The constraints of all its shapes together must be
// within the limits for one framework's offer constraints (ConstraintLimits).
[[nodiscard]] Result<void> validate_demand(const RoleDemand& demand);

// Compiles the constraints of `demand.shapes[index]` to a filter for the demand's role. Returns
// null if the shape has no constraints, and an error if they are invalid.
[[nodiscard]] Result<std::shared_ptr<ConstraintFilter>> compile_shape(const RoleDemand& demand,
                                                                      std::size_t index,
                                                                      TextMatchers& matchers);

}  // namespace meseta
