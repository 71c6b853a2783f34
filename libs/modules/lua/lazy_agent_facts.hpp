// LazyAgentFacts detects whether a call of a script reads the facts of its agent, by adding the
// facts to the agent's table only on demand.
//
// The facts are the fields `hostname`, `region`, `zone` and `attributes`. They are added when the
// script reads a field that the table lacks, adds a field to the table, or calls pairs() on it. The
// script cannot observe that the fields were added late.
#pragma once

#include "engine/constraints/agent_facts.hpp"
#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

// Lua stores the address of this object, so the object must live as long as the script can be
// called.
class LazyAgentFacts {
 public:
  LazyAgentFacts() = default;
  LazyAgentFacts(const LazyAgentFacts&) = delete;
  LazyAgentFacts& operator=(const LazyAgentFacts&) = delete;

  // Arranges for the table at the top of the stack to receive `facts` on demand. Only one table at
  // a time can wait for its facts.
  void attach(lua_State* state, const AgentFacts& facts);
  // Cancels attach(), and returns true if the table has received the facts. Call this before the
  // facts are destroyed.
  bool detach();

  // Adds the facts to the table at this stack index now, if that table is still waiting for them.
  static void complete(lua_State* state, int index);

 private:
  static int deliver(lua_State* state);

  const AgentFacts* facts_ = nullptr;
  bool delivered_ = false;
};

}  // namespace meseta::lua
