#include "modules/lua/arguments.hpp"

#include <cstdint>
#include <string>
#include <string_view>

#include "modules/lua/ratios.hpp"

namespace meseta::lua {

namespace {

// The address of this constant is used as a key in the Lua registry.
constexpr char kAmountsMetatable = 0;

void push_text(lua_State* state, std::string_view text) {
  lua_pushlstring(state, text.data(), text.size());
}

void push_thousandths(lua_State* state, std::int64_t milli) {
  if (milli % 1000 == 0) return lua_pushinteger(state, milli / 1000);
  lua_pushnumber(state, static_cast<lua_Number>(milli) / 1000);
}

void set_text(lua_State* state, const char* field, std::string_view text) {
  push_text(state, text);
  lua_setfield(state, -2, field);
}

int zero(lua_State* state) {
  lua_pushinteger(state, 0);
  return 1;
}

// Sets `field` of the table at the top of the stack to a table of the amounts. That table returns 0
// for any resource name that it does not contain.
void set_amounts(lua_State* state, const char* field, const Quantities& amounts) {
  lua_createtable(state, 0, 4);
  amounts.for_each([&](const ResourceName& name, Quantity amount) {
    push_text(state, name.view());
    push_thousandths(state, amount.milli);
    lua_rawset(state, -3);
  });
  if (lua_rawgetp(state, LUA_REGISTRYINDEX, &kAmountsMetatable) == LUA_TNIL) {
    lua_pop(state, 1);
    lua_createtable(state, 0, 1);
    lua_pushcfunction(state, zero);
    lua_setfield(state, -2, "__index");
    lua_pushvalue(state, -1);
    lua_rawsetp(state, LUA_REGISTRYINDEX, &kAmountsMetatable);
  }
  lua_setmetatable(state, -2);
  lua_setfield(state, -2, field);
}

// If several attributes have the same name, the first one counts. So the list is set in reverse
// order.
void set_attributes(lua_State* state, const Attributes& attributes) {
  lua_createtable(state, 0, static_cast<int>(attributes.list.size()));
  for (auto one = attributes.list.rbegin(); one != attributes.list.rend(); ++one) {
    push_text(state, one->name.view());
    if (one->kind == AttributeKind::Scalar) {
      push_thousandths(state, one->scalar.milli);
    } else if (one->kind == AttributeKind::Text) {
      push_text(state, one->text.view());
    } else {
      push_text(state, to_string(*one).substr(one->name.size() + 1));
    }
    lua_rawset(state, -3);
  }
  lua_setfield(state, -2, "attributes");
}

void set_free_cards(lua_State* state, const Cards& cards) {
  lua_createtable(state, static_cast<int>(cards.count()), 0);
  lua_Integer position = 0;
  for (std::uint32_t card = 0, end = cards.end(); card < end; ++card) {
    if (cards.get(card) == 0) continue;
    push_thousandths(state, cards.get(card));
    lua_rawseti(state, -2, ++position);
  }
  lua_setfield(state, -2, "free_cards");
}

}  // namespace

void push_client(lua_State* state, const PolicyClient& client) {
  lua_createtable(state, 0, 5);
  set_text(state, "role", client.role);
  if (client.framework != nullptr) set_text(state, "framework", client.framework->view());
  push_thousandths(state, client.weight_milli);
  lua_setfield(state, -2, "weight");
  set_amounts(state, "held", client.held);
  push_ratio(state, client.share);
  lua_setfield(state, -2, "share");
}

void push_cluster(lua_State* state, const Quantities& total) {
  lua_createtable(state, 0, 2);
  set_amounts(state, "total", total);
  lua_newtable(state);
  lua_Integer position = 0;
  total.for_each([&](const ResourceName& name, Quantity) {
    push_text(state, name.view());
    lua_rawseti(state, -2, ++position);
  });
  lua_setfield(state, -2, "resources");
}

void push_framework(lua_State* state, const Text& role, const Text& framework) {
  lua_createtable(state, 0, 2);
  set_text(state, "role", role.view());
  set_text(state, "framework", framework.view());
}

void push_agent(lua_State* state, const PolicyAgent& agent) {
  lua_createtable(state, 0, 5);
  set_facts(state, agent.facts);
  set_amounts(state, "total", agent.total);
}

void push_agent_amounts(lua_State* state, const Quantities& total, const Resources& free) {
  lua_createtable(state, 0, 7);
  set_amounts(state, "total", total);
  set_amounts(state, "free", free.scalars());
  set_free_cards(state, free.cards());
}

void set_facts(lua_State* state, const AgentFacts& facts) {
  set_text(state, "hostname", facts.hostname.view());
  if (facts.region) set_text(state, "region", facts.region->view());
  if (facts.zone) set_text(state, "zone", facts.zone->view());
  set_attributes(state, facts.attributes);
}

void push_task(lua_State* state, const PolicyTask* task) {
  if (task == nullptr) return lua_pushnil(state);
  lua_createtable(state, 0, 2);
  set_amounts(state, "needs", task->resources.scalars());
  const std::int64_t rounded_up = (task->resources.gpus().milli + 999) / 1000;
  lua_pushinteger(state, task->cards > 0 ? task->cards : rounded_up);
  lua_setfield(state, -2, "cards");
}

void push_victim(lua_State* state, const PolicyVictim& victim) {
  lua_createtable(state, 0, 6);
  set_text(state, "id", victim.name.view());
  set_text(state, "role", victim.role.view());
  set_text(state, "framework", victim.framework.view());
  set_amounts(state, "held", victim.resources.scalars());
  lua_pushinteger(state, victim.priority);
  lua_setfield(state, -2, "priority");
  push_thousandths(state, victim.run_time / milliseconds(1));
  lua_setfield(state, -2, "run_time");
}

}  // namespace meseta::lua
