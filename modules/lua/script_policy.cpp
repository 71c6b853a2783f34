#include "modules/lua/script_policy.hpp"

#include <optional>
#include <utility>

#include "engine/base/try.hpp"
#include "modules/lua/arguments.hpp"
#include "modules/lua/ratios.hpp"

namespace meseta::lua {

namespace {

constexpr char kCluster = 0;  // Its address is a key in the registry.

struct Functions {
  Script::Function rank_client;
  Script::Function rank_agent;
  Script::Function admits;
  Script::Function rank_victim;
};

class ScriptPolicy final : public AllocationPolicy, public VictimPolicy {
 public:
  ScriptPolicy(std::unique_ptr<Script> script, const Functions& functions)
      : script_(std::move(script)), functions_(functions) {}

  [[nodiscard]] Decisions decisions() const override {
    return {.rank_client = static_cast<bool>(functions_.rank_client),
            .rank_agent = static_cast<bool>(functions_.rank_agent),
            .admits = static_cast<bool>(functions_.admits)};
  }

  Result<Rank> rank_client(const PolicyClient& client) override {
    return rank(functions_.rank_client, [&](lua_State* state) {
      push_client(state, client);
      if (cluster_ != client.cluster) {
        push_cluster(state, client.cluster);
        lua_rawsetp(state, LUA_REGISTRYINDEX, &kCluster);
        cluster_ = client.cluster;
      }
      lua_rawgetp(state, LUA_REGISTRYINDEX, &kCluster);
    });
  }

  Result<Rank> rank_agent(const PolicyAgent& agent, const Resources& free,
                          const PolicyTask* task) override {
    return rank(functions_.rank_agent, [&](lua_State* state) {
      push_agent(state, agent, &free);
      push_task(state, task);
    });
  }

  Result<bool> admits(const Text& role, const Text& framework, const PolicyAgent& agent) override {
    const Script::Function& function = functions_.admits;
    bool admitted = false;
    const auto called = script_->protect(function, [&](lua_State* state) {
      lua_rawgeti(state, LUA_REGISTRYINDEX, function.reference);
      push_framework(state, role, framework);
      push_agent(state, agent, nullptr);
      lua_call(state, 2, 1);
      if (!lua_isboolean(state, -1)) wrong_result(state, function, -1, "true or false");
      admitted = lua_toboolean(state, -1) != 0;
    });
    TRY(called);
    return admitted;
  }

  [[nodiscard]] bool ranks_victims() const override {
    return static_cast<bool>(functions_.rank_victim);
  }

  Result<Rank> rank_victim(const PolicyVictim& victim, const PolicyAgent& agent) override {
    return rank(functions_.rank_victim, [&](lua_State* state) {
      push_victim(state, victim);
      push_agent(state, agent, nullptr);
    });
  }

 private:
  // `push(state)` pushes the two arguments.
  template <class Push>
  Result<Rank> rank(const Script::Function& function, Push push) {
    Rank rank;
    const auto called = script_->protect(function, [&](lua_State* state) {
      const int below = lua_gettop(state);
      lua_rawgeti(state, LUA_REGISTRYINDEX, function.reference);
      push(state);
      lua_call(state, 2, LUA_MULTRET);
      const int results = lua_gettop(state) - below;
      if (results < 1 || results > static_cast<int>(Rank::kKeys)) {
        luaL_checkstack(state, 2, nullptr);
        luaL_error(state, "%sreturned %d values; expected 1 to %d",
                   script_->place_of(function).c_str(), results, static_cast<int>(Rank::kKeys));
      }
      for (int i = 0; i < results; ++i) {
        const std::optional<Ratio> key = to_ratio(state, below + 1 + i);
        if (!key) wrong_result(state, function, below + 1 + i, "a number or a ratio");
        rank.keys[i] = key.value_or(Ratio{});
      }
    });
    TRY(called);
    return rank;
  }

  // Raises an error.
  void wrong_result(lua_State* state, const Script::Function& function, int index,
                    const char* expected) const {
    const bool is_nan = lua_type(state, index) == LUA_TNUMBER && !to_ratio(state, index);
    luaL_error(state, "%sreturned a %s value; expected %s", script_->place_of(function).c_str(),
               is_nan ? "NaN" : luaL_typename(state, index), expected);
  }

  std::unique_ptr<Script> script_;
  Functions functions_;
  std::optional<Quantities> cluster_;  // What the table under kCluster shows.
};

}  // namespace

Result<std::unique_ptr<AllocationPolicy>> make_script_policy(const std::string& path,
                                                             std::string_view text,
                                                             const ScriptLimits& limits) {
  auto script = Script::load(path, text, limits);
  TRY(script);
  Functions functions;
  for (const auto& [name, function] : {std::pair{"rank_client", &functions.rank_client},
                                       {"rank_agent", &functions.rank_agent},
                                       {"admits", &functions.admits},
                                       {"rank_victim", &functions.rank_victim}}) {
    const auto found = (*script)->function(name);
    TRY(found);
    *function = *found;
  }
  if (!functions.rank_client && !functions.rank_agent && !functions.admits &&
      !functions.rank_victim) {
    return refuse(path +
                  ": the script decides nothing; expected a global function rank_client, "
                  "rank_agent, rank_victim or admits");
  }
  return std::make_unique<ScriptPolicy>(*std::move(script), functions);
}

}  // namespace meseta::lua
