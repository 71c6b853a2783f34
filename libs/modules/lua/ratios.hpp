// Ratios are the exact fractions of scripts. They can be negated, and compared with numbers.
#pragma once

#include <optional>

#include "engine/allocator/allocation_policy.hpp"
#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

// Pushes `ratio(part, whole, weight)`. Must be called before the other functions.
void push_ratio_function(lua_State* state);

void push_ratio(lua_State* state, const Ratio& ratio);

// The ratio or number at this index. No value for NaN and other types. Numbers are rounded to a
// multiple of 2^-52, and cut at Ratio::kMax.
[[nodiscard]] std::optional<Ratio> to_ratio(lua_State* state, int index);

}  // namespace meseta::lua
