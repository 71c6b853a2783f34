#include "modules/lua/globals.hpp"

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "modules/lua/lazy_agent_facts.hpp"
#include "modules/lua/ratios.hpp"
#include "modules/lua/script.hpp"

namespace meseta::lua {

namespace {

// Opens a standard library with `open`, and pushes a new table with only the named fields of that
// library.
void push_library_subset(lua_State* state, lua_CFunction open,
                         std::initializer_list<const char*> names) {
  lua_newtable(state);
  lua_pushcfunction(state, open);
  lua_call(state, 0, 1);
  for (const char* const name : names) {
    lua_getfield(state, -1, name);
    lua_setfield(state, -3, name);
  }
  lua_pop(state, 1);
}

// The iterator function that sorted_pairs() returns. Its upvalues are the table, the sorted list of
// its keys, and the position of the last key returned.
int next_pair(lua_State* state) {
  for (lua_Integer position = lua_tointeger(state, lua_upvalueindex(3)) + 1;; ++position) {
    lua_settop(state, 0);
    if (lua_rawgeti(state, lua_upvalueindex(2), position) == LUA_TNIL) return 1;
    lua_pushvalue(state, -1);
    // The key was removed during the iteration.
    if (lua_rawget(state, lua_upvalueindex(1)) == LUA_TNIL) continue;
    lua_pushinteger(state, position);
    lua_replace(state, lua_upvalueindex(3));
    return 2;
  }
}

// Replaces Lua's pairs() with a version that iterates in sorted key order. The order of Lua's own
// pairs() depends on memory addresses and on the time, so it is not deterministic.
int sorted_pairs(lua_State* state) {
  luaL_checktype(state, 1, LUA_TTABLE);
  lua_settop(state, 1);
  LazyAgentFacts::complete(state, 1);
  std::vector<std::variant<lua_Integer, std::string_view>> keys;
  for (lua_pushnil(state); lua_next(state, 1) != 0; lua_pop(state, 1)) {
    if (lua_isinteger(state, -2) != 0) {
      keys.emplace_back(lua_tointeger(state, -2));
      continue;
    }
    luaL_argcheck(state, lua_type(state, -2) == LUA_TSTRING, 1, "keys must be integers or strings");
    std::size_t size = 0;
    const char* const bytes = lua_tolstring(state, -2, &size);
    keys.emplace_back(std::string_view(bytes, size));
  }
  Script::charge(state, keys.size());
  std::sort(keys.begin(), keys.end());
  lua_createtable(state, static_cast<int>(keys.size()), 0);
  lua_Integer position = 0;
  for (const auto& key : keys) {
    if (const auto* const text = std::get_if<std::string_view>(&key)) {
      lua_pushlstring(state, text->data(), text->size());
    } else {
      lua_pushinteger(state, std::get<lua_Integer>(key));
    }
    lua_rawseti(state, -2, ++position);
  }
  lua_pushinteger(state, 0);
  lua_pushcclosure(state, next_pair, 3);
  return 1;
}

// Calls a function of the `table` library, and first charges the script for the length of the
// table. The upvalues are that function, and the largest number of arguments with which a call is
// free of charge.
int charged_call(lua_State* state) {
  if (lua_gettop(state) > lua_tointeger(state, lua_upvalueindex(2)) && lua_istable(state, 1)) {
    Script::charge(state, lua_rawlen(state, 1));
  }
  return lua_tocfunction(state, lua_upvalueindex(1))(state);
}

// Wraps the functions of the `table` library at the top of the stack, so that calls count against
// the script's limit. Inserting and removing at the end of a table stay free.
void charge_table_functions(lua_State* state) {
  for (const auto& [name, free_arguments] :
       {std::pair{"concat", 0}, {"insert", 2}, {"remove", 1}, {"unpack", 0}}) {
    lua_getfield(state, -1, name);
    lua_pushinteger(state, free_arguments);
    lua_pushcclosure(state, charged_call, 2);
    lua_setfield(state, -2, name);
  }
}

// Makes the table at the top of the stack the method table of all strings, so that `s:method()`
// reaches only the permitted functions.
void set_string_methods(lua_State* state) {
  lua_pushliteral(state, "");
  lua_getmetatable(state, -1);
  lua_pushvalue(state, -3);
  lua_setfield(state, -2, "__index");
  lua_pop(state, 2);
}

}  // namespace

void push_globals(lua_State* state) {
  push_library_subset(state, luaopen_base,
                      {"assert", "error", "ipairs", "select", "tonumber", "tostring", "type"});
  lua_pushcfunction(state, sorted_pairs);
  lua_setfield(state, -2, "pairs");
  push_ratio_function(state);
  lua_setfield(state, -2, "ratio");
  push_library_subset(state, luaopen_math,
                      {"abs", "ceil", "floor", "fmod", "huge", "max", "min", "sqrt", "tointeger"});
  lua_setfield(state, -2, "math");
  push_library_subset(state, luaopen_table, {"concat", "insert", "remove", "unpack"});
  charge_table_functions(state);
  lua_setfield(state, -2, "table");
  push_library_subset(state, luaopen_string, {"byte", "format", "len", "lower", "sub", "upper"});
  set_string_methods(state);
  lua_setfield(state, -2, "string");
}

}  // namespace meseta::lua
