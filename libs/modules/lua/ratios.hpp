// Ratios are the exact fractions that Lua scripts can use. A script can negate a ratio, and compare
// it with other ratios and with numbers.
#pragma once

#include <optional>

#include "engine/allocator/allocation_policy.hpp"
#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

// Pushes the Lua function `ratio(part, whole, weight)`, and registers the metatable of ratios. Must
// be called before the other functions in this file.
void push_ratio_function(lua_State* state);

void push_ratio(lua_State* state, const Ratio& ratio);

// Converts the ratio or number at this stack index to a Ratio. Returns nothing for NaN and for
// values of other types. A number is rounded to a multiple of 2^-52, and its magnitude is limited
// to Ratio::kMax.
[[nodiscard]] std::optional<Ratio> to_ratio(lua_State* state, int index);

}  // namespace meseta::lua
