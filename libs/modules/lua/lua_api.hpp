// This header includes the API of the Lua library that is compiled as C++.
//
// <lua.hpp> is not used, because it declares the functions with C linkage, and the library of
// Debian 13 exports them with C++ linkage. The plain headers declare the linkage that each system's
// library has.
#pragma once

#include <lauxlib.h>
#include <lua.h>
#include <lualib.h>
