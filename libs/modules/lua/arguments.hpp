// These functions push the arguments of a script's functions onto the Lua stack. The arguments are
// tables, which docs/reference/modules.md describes.
#pragma once

#include "engine/allocator/allocation_policy.hpp"
#include "engine/allocator/victim_policy.hpp"
#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

void push_client(lua_State* state, const PolicyClient& client);
void push_cluster(lua_State* state, const Quantities& total);
void push_framework(lua_State* state, const Text& role, const Text& framework);
// Pushes the table of an agent with only the fields that do not change from task to task: its facts
// and its total resources.
void push_agent(lua_State* state, const PolicyAgent& agent);
// Pushes the table of an agent with its total and free resources, but without the fields that
// set_facts() adds.
void push_agent_amounts(lua_State* state, const Quantities& total, const Resources& free);
// Adds the hostname, region, zone and attributes to the agent table at the top of the stack.
void set_facts(lua_State* state, const AgentFacts& facts);
// Pushes the table of a task, or nil if `task` is null.
void push_task(lua_State* state, const PolicyTask* task);
void push_victim(lua_State* state, const PolicyVictim& victim);

}  // namespace meseta::lua
