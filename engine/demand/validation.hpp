// validate_demand() is the check of a demand, and compile_shape() that of its regexes.
//
// Refusals begin with the field, as in `shapes[2].count: `.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "engine/base/result.hpp"
#include "engine/constraints/constraint_filter.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta {

inline constexpr std::size_t kShapesMax = 1024;        // In one demand.
inline constexpr std::size_t kShapeNameSizeMax = 256;  // Bytes.
inline constexpr std::size_t kShapeEntriesMax = 64;    // Resources of one shape.
inline constexpr std::uint32_t kShapePortsMax = 1024;
inline constexpr std::uint32_t kShapeCountMax = 10'000'000;
inline constexpr std::uint32_t kOfferCopiesMax = 100'000;

// All shapes together have the limits of one framework's offer constraints.
[[nodiscard]] Result<void> validate_demand(const RoleDemand& demand);

// The filter for the constraints of `demand.shapes[index]`, in the demand's role. Null if there are
// none.
[[nodiscard]] Result<std::shared_ptr<ConstraintFilter>> compile_shape(const RoleDemand& demand,
                                                                      std::size_t index,
                                                                      TextMatchers& matchers);

}  // namespace meseta
