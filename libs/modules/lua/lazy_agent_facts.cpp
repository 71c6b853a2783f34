#include "modules/lua/lazy_agent_facts.hpp"

#include <utility>

#include "modules/lua/arguments.hpp"

namespace meseta::lua {

namespace {

// The field of the metatable that holds LazyAgentFacts::deliver().
constexpr const char* kDeliver = "deliver";

int get_completed(lua_State* state) {
  LazyAgentFacts::complete(state, 1);
  lua_rawget(state, 1);
  return 1;
}

int set_completed(lua_State* state) {
  LazyAgentFacts::complete(state, 1);
  lua_settable(state, 1);
  return 0;
}

}  // namespace

void LazyAgentFacts::attach(lua_State* state, const AgentFacts& facts) {
  facts_ = &facts;
  if (lua_rawgetp(state, LUA_REGISTRYINDEX, this) == LUA_TNIL) {
    lua_pop(state, 1);
    lua_createtable(state, 0, 3);
    lua_pushcfunction(state, get_completed);
    lua_setfield(state, -2, "__index");
    lua_pushcfunction(state, set_completed);
    lua_setfield(state, -2, "__newindex");
    lua_pushlightuserdata(state, this);
    lua_pushcclosure(state, deliver, 1);
    lua_setfield(state, -2, kDeliver);
    lua_pushvalue(state, -1);
    lua_rawsetp(state, LUA_REGISTRYINDEX, this);
  }
  lua_setmetatable(state, -2);
}

bool LazyAgentFacts::detach() {
  facts_ = nullptr;
  return std::exchange(delivered_, false);
}

void LazyAgentFacts::complete(lua_State* state, int index) {
  if (luaL_callmeta(state, index, kDeliver) != 0) lua_pop(state, 1);
}

int LazyAgentFacts::deliver(lua_State* state) {
  LazyAgentFacts& self = *static_cast<LazyAgentFacts*>(lua_touserdata(state, lua_upvalueindex(1)));
  lua_pushnil(state);
  lua_setmetatable(state, 1);
  // The facts were withdrawn, because the call that received this table has failed.
  if (self.facts_ == nullptr) return 0;
  set_facts(state, *self.facts_);
  self.delivered_ = true;
  return 0;
}

}  // namespace meseta::lua
