// Script is a Lua script with limits on its memory and on the instructions of each call.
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
  std::uint64_t ranks_max = 65'536;  // The results of rank_agent that are kept.
};

class Script {
 public:
  // Runs the text, which defines functions. `path` names it in errors.
  [[nodiscard]] static Result<std::unique_ptr<Script>> load(const std::string& path,
                                                            std::string_view text,
                                                            const ScriptLimits& limits);
  Script(const Script&) = delete;
  Script& operator=(const Script&) = delete;
  ~Script();

  struct Function {
    const char* name = "the script";
    int reference = LUA_NOREF;  // In the registry.
    int line = 1;
    bool takes_two = true;  // It can see a second argument.

    explicit operator bool() const { return reference != LUA_NOREF; }
  };
  // The global function of this name. False if there is none.
  [[nodiscard]] Result<Function> function(const char* name);

  // Calls `body(state)` within the limits. Lua's errors end it. Refusals begin with `PATH:LINE: `.
  template <class Body>
  [[nodiscard]] Result<void> protect(const Function& about, Body body) {
    const lua_CFunction call = [](lua_State* state) {
      (*static_cast<Body*>(lua_touserdata(state, 1)))(state);
      return 0;
    };
    return protect(about, call, &body);
  }

  // For functions in C that visit so many entries of a table, which no instruction counts. Raises
  // an error if a call has visited more than it may have instructions.
  static void charge(lua_State* state, std::size_t entries);

  // `PATH:LINE: NAME `, with which errors about a function begin.
  [[nodiscard]] std::string place_of(const Function& function) const;

 private:
  Script(std::string path, const ScriptLimits& limits);

  [[nodiscard]] Result<void> protect(const Function& about, lua_CFunction call, void* body);
  static void* allocate(void* self, void* block, std::size_t before, std::size_t after);
  static Script& owner_of(lua_State* state);
  static void stop(lua_State* state, lua_Debug* event);

  std::string path_;
  ScriptLimits limits_;
  std::size_t used_bytes_ = 0;
  std::uint64_t entries_visited_ = 0;  // In the present call.
  lua_State* state_;
  int globals_ = LUA_NOREF;
};

}  // namespace meseta::lua
