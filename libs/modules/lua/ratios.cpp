#include "modules/lua/ratios.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <new>

namespace meseta::lua {

namespace {

// The address of this constant is used as a key in the Lua registry.
constexpr char kRatioMetatable = 0;
constexpr int kRatioBits = 52;
constexpr auto kNumberMax = static_cast<lua_Number>(Ratio::kMax);
static_assert(Ratio::kMax == std::int64_t{1} << kRatioBits);

Ratio ratio_argument(lua_State* state, int index) {
  const std::optional<Ratio> ratio = to_ratio(state, index);
  if (!ratio)
    luaL_error(state, "cannot compare a ratio with %s", luaL_tolstring(state, index, nullptr));
  return ratio.value_or(Ratio{});
}

// Returns a number argument in thousandths, or `absent` in thousandths if the argument is missing.
// Amounts and weights are multiples of 0.001, so the rounding loses nothing.
std::int64_t thousandths_argument(lua_State* state, int index, lua_Number absent) {
  const lua_Number milli = luaL_optnumber(state, index, absent) * 1000;
  luaL_argcheck(state, std::abs(milli) <= kNumberMax, index, "expected a number up to 4.5e12");
  return std::llround(milli);
}

int make_ratio(lua_State* state) {
  luaL_checknumber(state, 1);
  const Ratio ratio{thousandths_argument(state, 1, 0), thousandths_argument(state, 2, 1),
                    thousandths_argument(state, 3, 1)};
  luaL_argcheck(state, ratio.whole > 0, 2, "expected at least 0.001");
  luaL_argcheck(state, ratio.valid(), 3, "expected a weight from 0.001 to 1048.576");
  push_ratio(state, ratio);
  return 1;
}

template <bool (*Holds)(std::partial_ordering) noexcept>
int compare(lua_State* state) {
  lua_pushboolean(state, Holds(ratio_argument(state, 1) <=> ratio_argument(state, 2)) ? 1 : 0);
  return 1;
}

int negate(lua_State* state) {
  Ratio ratio = ratio_argument(state, 1);
  ratio.part = -ratio.part;
  push_ratio(state, ratio);
  return 1;
}

int show(lua_State* state) {
  const Ratio ratio = ratio_argument(state, 1);
  lua_pushfstring(state, "%f",
                  static_cast<lua_Number>(ratio.part) / static_cast<lua_Number>(ratio.whole) *
                      1000 / static_cast<lua_Number>(ratio.weight_milli));
  return 1;
}

}  // namespace

void push_ratio_function(lua_State* state) {
  constexpr std::array<luaL_Reg, 6> kMethods{{{"__lt", compare<std::is_lt>},
                                              {"__le", compare<std::is_lteq>},
                                              {"__eq", compare<std::is_eq>},
                                              {"__unm", negate},
                                              {"__tostring", show},
                                              {nullptr, nullptr}}};
  lua_newtable(state);
  luaL_setfuncs(state, kMethods.data(), 0);
  lua_pushliteral(state, "ratio");
  lua_setfield(state, -2, "__name");
  lua_rawsetp(state, LUA_REGISTRYINDEX, &kRatioMetatable);
  lua_pushcfunction(state, make_ratio);
}

void push_ratio(lua_State* state, const Ratio& ratio) {
  new (lua_newuserdatauv(state, sizeof(Ratio), 0)) Ratio(ratio);
  lua_rawgetp(state, LUA_REGISTRYINDEX, &kRatioMetatable);
  lua_setmetatable(state, -2);
}

std::optional<Ratio> to_ratio(lua_State* state, int index) {
  const int type = lua_type(state, index);
  // Any userdata must be a ratio, because scripts cannot obtain any other kind.
  if (type == LUA_TUSERDATA) return *static_cast<const Ratio*>(lua_touserdata(state, index));
  if (type != LUA_TNUMBER || std::isnan(lua_tonumber(state, index))) return std::nullopt;
  const lua_Number number = std::clamp(lua_tonumber(state, index), -kNumberMax, kNumberMax);
  int exponent = 0;
  std::frexp(number, &exponent);
  const int shift = std::clamp(kRatioBits - exponent, 0, kRatioBits);
  return Ratio{.part = std::llround(std::ldexp(number, shift)), .whole = std::int64_t{1} << shift};
}

}  // namespace meseta::lua
