// The functions of Lua's build for C++.
//
// Not <lua.hpp>, which gives them the names of C: Debian 13's library has the names of C++. The
// plain headers declare them as each system's library has them.
#pragma once

#include <lauxlib.h>
#include <lua.h>
#include <lualib.h>
