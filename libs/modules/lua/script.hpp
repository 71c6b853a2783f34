// Script is a loaded Lua script, with limits on its memory and on the number of instructions in
// each call.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

struct ScriptLimits {
  std::uint64_t instructions_max = 100'000;
  std::uint64_t memory_bytes_max = 16U << 20U;
  std::uint64_t ranks_max = 65'536;  // The maximum number of cached results of rank_agent.
};

class Script {
 public:
  // Runs the script's text once, so that it defines its functions. `path` is the name that error
  // messages use.
  [[nodiscard]] static Result<std::unique_ptr<Script>> load(const std::string& path,
                                                            std::string_view text,
                                                            const ScriptLimits& limits);
  Script(const Script&) = delete;
  Script& operator=(const Script&) = delete;
  ~Script();

  struct Function {
    const char* name = "the script";
    int reference = LUA_NOREF;  // The function's reference in the Lua registry.
    int line = 1;
    bool takes_two_args = true;  // True if the function can read a second argument.

    explicit operator bool() const { return reference != LUA_NOREF; }
  };
  // Looks up the script's global function with this name. The returned Function converts to false
  // if the script does not define it.
  [[nodiscard]] Result<Function> function(const char* name);

  // Calls `body(state)` in Lua's protected mode, under the script's limits. A Lua error aborts the
  // call and is returned as an error whose message begins with `PATH:LINE: `.
  template <class Body>
  [[nodiscard]] Result<void> protect(const Function& about, Body body) {
    const lua_CFunction call = [](lua_State* state) {
      (*static_cast<Body*>(lua_touserdata(state, 1)))(state);
      return 0;
    };
    return protect(about, call, &body);
  }

  // Accounts for a C function that visits `entries` table entries, which Lua's instruction count
  // does not include. Raises a Lua error if the current call has visited more entries than its
  // limit on instructions.
  static void charge(lua_State* state, std::size_t entries);

  // Returns the prefix `PATH:LINE: NAME ` for error messages about the function.
  [[nodiscard]] std::string error_prefix(const Function& function) const;

 private:
  Script(std::string path, const ScriptLimits& limits);

  [[nodiscard]] Result<void> protect(const Function& about, lua_CFunction call, void* body);
  static void* allocate(void* self, void* block, std::size_t before, std::size_t after);
  static Script& owner_of(lua_State* state);
  static void stop(lua_State* state, lua_Debug* event);

  std::string path_;
  ScriptLimits limits_;
  std::size_t used_bytes_ = 0;
  std::uint64_t entries_visited_ = 0;  // The number of table entries charged in the current call.
  lua_State* state_;
  int globals_ = LUA_NOREF;
};

}  // namespace meseta::lua
