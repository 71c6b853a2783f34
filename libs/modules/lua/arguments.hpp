// The arguments of a script's functions are tables, which docs/reference/modules.md describes.
#pragma once

#include "engine/allocator/allocation_policy.hpp"
#include "engine/allocator/victim_policy.hpp"
#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

void push_client(lua_State* state, const PolicyClient& client);
void push_cluster(lua_State* state, const Quantities& total);
void push_framework(lua_State* state, const Text& role, const Text& framework);
// With only the fields that do not change with each task.
void push_agent(lua_State* state, const PolicyAgent& agent);
// An agent with all fields but those of its facts.
void push_agent_amounts(lua_State* state, const Quantities& total, const Resources& free);
void set_facts(lua_State* state, const AgentFacts& facts);  // Of the agent at the top.
void push_task(lua_State* state, const PolicyTask* task);   // nil for null.
void push_victim(lua_State* state, const PolicyVictim& victim);

}  // namespace meseta::lua
