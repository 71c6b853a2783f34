#include "modules/lua/snapshot.hpp"

#include <algorithm>
#include <bit>

namespace meseta::lua {

namespace {

// Calls `visit(index)` for each key and value of the table at the top of the stack, or for each
// upvalue if that is a function. Stops and returns false as soon as `visit` returns false. Pops the
// table or function.
template <class Visit>
bool visit_contents(lua_State* state, Visit visit) {
  const int holder = lua_gettop(state);
  bool all = true;
  if (lua_istable(state, holder)) {
    for (lua_pushnil(state); all && lua_next(state, holder) != 0; lua_pop(state, 1)) {
      all = visit(holder + 1) && visit(holder + 2);
    }
  } else {
    for (int n = 1; all && lua_getupvalue(state, holder, n) != nullptr; ++n, lua_pop(state, 1)) {
      all = visit(holder + 1);
    }
  }
  lua_settop(state, holder - 1);
  return all;
}

bool is_holder(lua_State* state, int index) {
  if (!lua_isfunction(state, index)) return lua_istable(state, index);
  if (lua_getupvalue(state, index, 1) == nullptr) return false;
  lua_pop(state, 1);
  return true;
}

}  // namespace

// Returns a comparable form of the value at this stack index. 1 and 1.0 are different values, and
// so are 0.0 and -0.0, because a script can distinguish them.
Snapshot::Value Snapshot::value_at(lua_State* state, int index) {
  Value value{.type = lua_type(state, index)};
  if (value.type == LUA_TNUMBER) {
    value.integer = lua_isinteger(state, index) != 0;
    value.bits = value.integer ? std::bit_cast<std::uint64_t>(lua_tointeger(state, index))
                               : std::bit_cast<std::uint64_t>(lua_tonumber(state, index));
  } else if (value.type == LUA_TBOOLEAN) {
    value.bits = static_cast<std::uint64_t>(lua_toboolean(state, index));
  } else {
    value.bits = reinterpret_cast<std::uintptr_t>(lua_topointer(state, index));
  }
  return value;
}

std::optional<Snapshot> Snapshot::of(lua_State* state, int function) {
  Snapshot snapshot;
  lua_newtable(state);
  const int kept = lua_gettop(state);
  lua_Integer position = 0;
  const auto keep = [&](int index) {
    lua_pushvalue(state, index);
    lua_rawseti(state, kept, ++position);
    const Value value = value_at(state, index);
    const auto same = [&](const Holder& holder) { return holder.value == value; };
    if (is_holder(state, index) &&
        std::none_of(snapshot.holders_.begin(), snapshot.holders_.end(), same)) {
      snapshot.holders_.push_back({value, position});
    }
    return value;
  };
  lua_rawgeti(state, LUA_REGISTRYINDEX, function);
  keep(lua_gettop(state));
  lua_pushliteral(state, "");
  luaL_getmetafield(state, -1, "__index");
  keep(lua_gettop(state));
  lua_settop(state, kept);
  // NOLINTNEXTLINE(modernize-loop-convert): the list grows meanwhile.
  for (std::size_t i = 0; i < snapshot.holders_.size(); ++i) {
    lua_rawgeti(state, kept, snapshot.holders_[i].position);
    const bool fits = visit_contents(state, [&](int index) {
      snapshot.values_.push_back(keep(index));
      return snapshot.values_.size() <= kValuesMax;
    });
    if (!fits) {
      lua_pop(state, 1);
      return std::nullopt;
    }
    snapshot.holders_[i].end = snapshot.values_.size();
  }
  snapshot.values_ref_ = luaL_ref(state, LUA_REGISTRYINDEX);
  return snapshot;
}

bool Snapshot::is_current(lua_State* state) const {
  lua_rawgeti(state, LUA_REGISTRYINDEX, values_ref_);
  std::size_t next = 0;
  const bool same = std::all_of(holders_.begin(), holders_.end(), [&](const Holder& holder) {
    lua_rawgeti(state, -1, holder.position);
    const auto unchanged = [&](int index) {
      return next < holder.end && values_[next++] == value_at(state, index);
    };
    return visit_contents(state, unchanged) && next == holder.end;
  });
  lua_pop(state, 1);
  return same;
}

}  // namespace meseta::lua
