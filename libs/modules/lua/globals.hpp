// push_globals() creates the global variables of a script. They contain only the parts of Lua's
// standard library that are deterministic and take bounded time.
//
// The globals omit the functions that access the outside world (io, os, load), that give different
// results between runs or processors (next, math.random, math.exp, table.sort), that can run for a
// long time without executing a Lua instruction (pattern matching, string.rep, table.move), and
// that could be used to escape a limit (pcall, setmetatable).
#pragma once

#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

// Pushes a new table with all the globals that a script may use.
void push_globals(lua_State* state);

}  // namespace meseta::lua
