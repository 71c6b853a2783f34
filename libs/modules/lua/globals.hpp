// The globals of a script are the parts of Lua's library that are deterministic and bounded.
//
// Left out are functions that reach outside (io, os, load), that differ between runs or processors
// (next, math.random, math.exp, table.sort), that can run for long without an instruction
// (patterns, string.rep, table.move), and that could escape a limit (pcall, setmetatable).
#pragma once

#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

// Pushes a new table with them.
void push_globals(lua_State* state);

}  // namespace meseta::lua
