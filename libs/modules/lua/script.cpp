#include "modules/lua/script.hpp"

#include <cstdlib>
#include <utility>

#include "engine/base/try.hpp"
#include "modules/lua/globals.hpp"

namespace meseta::lua {

Script::Script(std::string path, const ScriptLimits& limits)
    : path_(std::move(path)), limits_(limits), state_(lua_newstate(allocate, this)) {}

Script::~Script() {
  if (state_ != nullptr) lua_close(state_);
}

// The allocator of the Lua state, which enforces the memory limit. When it returns null, Lua
// collects all garbage and tries again, so only live data count against the limit.
void* Script::allocate(void* self, void* block, std::size_t before, std::size_t after) {
  Script& script = *static_cast<Script*>(self);
  // For a new block, Lua passes the type of the object in `before` instead of a size.
  if (block == nullptr) before = 0;
  if (after == 0) {
    script.used_bytes_ -= before;
    std::free(block);
    return nullptr;
  }
  if (after > before && after - before > script.limits_.memory_bytes_max - script.used_bytes_) {
    return nullptr;
  }
  void* const moved = std::realloc(block, after);
  if (moved != nullptr) script.used_bytes_ += after - before;
  return moved;
}

Script& Script::owner_of(lua_State* state) {
  void* self = nullptr;
  lua_getallocf(state, &self);
  return *static_cast<Script*>(self);
}

void Script::charge(lua_State* state, std::size_t entries) {
  Script& script = owner_of(state);
  script.entries_visited_ += entries;
  if (script.entries_visited_ <= script.limits_.instructions_max) return;
  luaL_error(state, "more than %I table entries visited; use fewer, or raise instructions_max",
             static_cast<lua_Integer>(script.limits_.instructions_max));
}

void Script::stop(lua_State* state, lua_Debug* /*event*/) {
  const std::uint64_t most = owner_of(state).limits_.instructions_max;
  luaL_where(state, 0);
  lua_pushfstring(
      state, "more than %I instructions executed; shorten the script, or raise instructions_max",
      static_cast<lua_Integer>(most));
  lua_concat(state, 2);
  lua_error(state);
}

std::string Script::error_prefix(const Function& function) const {
  return path_ + ":" + std::to_string(function.line) + ": " + function.name + " ";
}

Result<void> Script::protect(const Function& about, lua_CFunction call, void* body) {
  lua_sethook(state_, stop, LUA_MASKCOUNT, static_cast<int>(limits_.instructions_max + 1));
  entries_visited_ = 0;
  lua_pushcfunction(state_, call);
  lua_pushlightuserdata(state_, body);
  const int status = lua_pcall(state_, 1, 0, 0);
  if (status == LUA_OK) return {};
  std::string message = error_prefix(about) + "raised an error that is not a string";
  if (status == LUA_ERRMEM) {
    message = error_prefix(about) + "needs more than " + std::to_string(limits_.memory_bytes_max) +
              " bytes; keep less data, or raise memory_bytes_max";
  } else if (lua_type(state_, -1) == LUA_TSTRING) {
    message = lua_tostring(state_, -1);
  }
  lua_settop(state_, 0);
  return refuse(std::move(message));
}

Result<std::unique_ptr<Script>> Script::load(const std::string& path, std::string_view text,
                                             const ScriptLimits& limits) {
  std::unique_ptr<Script> script(new Script(path, limits));
  if (script->state_ == nullptr) return refuse(path + ": not enough memory for Lua");
  constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  if (text.find('\0') != std::string_view::npos || text.starts_with(LUA_SIGNATURE)) {
    return refuse(path + ": not UTF-8 text; expected the source of a Lua script");
  }
  const std::string name = "@" + path;
  const auto ran = script->protect({}, [&](lua_State* state) {
    if (luaL_loadbufferx(state, text.data(), text.size(), name.c_str(), "t") != LUA_OK) {
      lua_error(state);
    }
    push_globals(state);
    lua_pushvalue(state, -1);
    script->globals_ = luaL_ref(state, LUA_REGISTRYINDEX);
    lua_setupvalue(state, -2, 1);
    lua_call(state, 0, 0);
  });
  TRY(ran);
  return script;
}

Result<Script::Function> Script::function(const char* name) {
  Function found{.name = name};
  const auto looked = protect(found, [&](lua_State* state) {
    lua_rawgeti(state, LUA_REGISTRYINDEX, globals_);
    if (lua_getfield(state, -1, name) == LUA_TNIL) return;
    if (!lua_isfunction(state, -1)) {
      luaL_error(state, "%s: %s is a %s; expected a function", path_.c_str(), name,
                 luaL_typename(state, -1));
    }
    lua_Debug about{};
    lua_pushvalue(state, -1);
    lua_getinfo(state, ">Su", &about);
    found.line = about.linedefined;
    found.takes_two_args = about.nparams >= 2 || about.isvararg != 0;
    found.reference = luaL_ref(state, LUA_REGISTRYINDEX);
  });
  TRY(looked);
  return found;
}

}  // namespace meseta::lua
