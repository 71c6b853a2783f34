// LateFacts is the way to learn whether a call depends on the facts of its agent.
//
// The agent's table gets `hostname`, `region`, `zone` and `attributes` only when the script asks it
// for a field that it lacks, adds one, or calls pairs() with it. A script cannot tell that.
#pragma once

#include "engine/constraints/agent_facts.hpp"
#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

// Lua has its address, so it must last as long as the script is called.
class LateFacts {
 public:
  LateFacts() = default;
  LateFacts(const LateFacts&) = delete;
  LateFacts& operator=(const LateFacts&) = delete;

  // For the table at the top. Only one table at a time can wait for its facts.
  void promise(lua_State* state, const AgentFacts& facts);
  // Ends the promise, before the facts end. Returns whether the table has got them.
  bool withdraw();

  // Gives the table at this index its facts, if it waits for them.
  static void complete(lua_State* state, int index);

 private:
  static int deliver(lua_State* state);

  const AgentFacts* facts_ = nullptr;
  bool delivered_ = false;
};

}  // namespace meseta::lua
