#include "modules/lua/script_policy.hpp"

#include <optional>
#include <tuple>
#include <utility>

#include "engine/base/try.hpp"
#include "modules/lua/agent_rank_cache.hpp"
#include "modules/lua/arguments.hpp"
#include "modules/lua/lazy_agent_facts.hpp"
#include "modules/lua/ratios.hpp"
#include "modules/lua/snapshot.hpp"

namespace meseta::lua {

namespace {

// The address of this constant is the key of the cluster table in the Lua registry.
constexpr char kCluster = 0;

struct Functions {
  Script::Function rank_client;
  Script::Function rank_agent;
  Script::Function admits;
  Script::Function rank_victim;
};

// The cached results of rank_agent. They are valid as long as the script's state still matches the
// snapshot.
struct RankCache {
  RankCache(Snapshot taken, std::size_t ranks_max) : snapshot(std::move(taken)), ranks(ranks_max) {}

  Snapshot snapshot;
  AgentRankCache ranks;
  // True once a call has read its agent's facts. The facts are then part of the cache key.
  bool with_facts = false;
};

class ScriptPolicy final : public AllocationPolicy, public VictimPolicy {
 public:
  ScriptPolicy(std::unique_ptr<Script> script, const Functions& functions, std::size_t ranks_max)
      : script_(std::move(script)), functions_(functions) {
    if (!functions.rank_agent || ranks_max == 0) return;
    // If the script has no memory left for the snapshot, it runs without the cache.
    std::ignore = script_->protect(functions.rank_agent, [&](lua_State* state) {
      std::optional<Snapshot> snapshot = Snapshot::of(state, functions.rank_agent.reference);
      if (snapshot) cache_ = std::make_unique<RankCache>(*std::move(snapshot), ranks_max);
    });
  }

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
    if (!functions_.rank_agent.takes_two_args) task = nullptr;
    if (cache_ && std::exchange(called_, false)) {
      const auto compared = script_->protect(functions_.rank_agent, [&](lua_State* state) {
        if (!cache_->snapshot.is_current(state)) cache_.reset();
      });
      TRY(compared);
    }
    if (!cache_) {
      return rank(functions_.rank_agent, [&](lua_State* state) {
        push_agent_amounts(state, agent.total, free);
        set_facts(state, agent.facts);
        push_task(state, task);
      });
    }
    const Rank* const known = cache_->ranks.find(cache_inputs(agent, free, task));
    return known != nullptr ? *known : rank_and_cache(agent, free, task);
  }

  Result<bool> admits(const Text& role, const Text& framework, const PolicyAgent& agent) override {
    const Script::Function& function = functions_.admits;
    bool admitted = false;
    called_ = true;
    const auto called = script_->protect(function, [&](lua_State* state) {
      lua_rawgeti(state, LUA_REGISTRYINDEX, function.reference);
      push_framework(state, role, framework);
      push_agent(state, agent);
      lua_call(state, 2, 1);
      if (!lua_isboolean(state, -1)) raise_wrong_type(state, function, -1, "true or false");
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
      push_agent(state, agent);
    });
  }

 private:
  // Calls a ranking function of the script and returns its result. `push(state)` must push the
  // function's two arguments.
  template <class Push>
  Result<Rank> rank(const Script::Function& function, Push push) {
    Rank rank;
    called_ = true;
    const auto called = script_->protect(function, [&](lua_State* state) {
      push(state);
      rank = call(state, function);
    });
    TRY(called);
    return rank;
  }

  [[nodiscard]] AgentRankCache::Inputs cache_inputs(const PolicyAgent& agent, const Resources& free,
                                                    const PolicyTask* task) const {
    return {cache_->with_facts ? &agent.facts : nullptr, agent.total, free, task};
  }

  Result<Rank> rank_and_cache(const PolicyAgent& agent, const Resources& free,
                              const PolicyTask* task) {
    Rank rank;
    bool unchanged = false;
    const auto called = script_->protect(functions_.rank_agent, [&](lua_State* state) {
      push_agent_amounts(state, agent.total, free);
      late_facts_.attach(state, agent.facts);
      const int table = lua_gettop(state);
      push_task(state, task);
      rank = call(state, functions_.rank_agent);
      unchanged = cache_->snapshot.is_current(state);
      // The script has changed its state, and may have stored the agent's table. So the table gets
      // its facts while they are still available.
      if (!unchanged) LazyAgentFacts::complete(state, table);
    });
    cache_->with_facts = late_facts_.detach() || cache_->with_facts;
    if (unchanged) {
      cache_->ranks.add(cache_inputs(agent, free, task), rank);
    } else {
      cache_.reset();
    }
    TRY(called);
    return rank;
  }

  // Calls a ranking function with the two values at the top of the stack as its arguments, and
  // leaves those values there. Raises a Lua error if the function fails or returns an invalid rank.
  Rank call(lua_State* state, const Script::Function& function) const {
    const int below = lua_gettop(state);
    lua_rawgeti(state, LUA_REGISTRYINDEX, function.reference);
    lua_pushvalue(state, below - 1);
    lua_pushvalue(state, below);
    lua_call(state, 2, LUA_MULTRET);
    const int results = lua_gettop(state) - below;
    if (results < 1 || results > static_cast<int>(Rank::kKeys)) {
      luaL_checkstack(state, 2, nullptr);
      luaL_error(state, "%sreturned %d values; expected 1 to %d",
                 script_->error_prefix(function).c_str(), results, static_cast<int>(Rank::kKeys));
    }
    Rank rank;
    for (int i = 0; i < results; ++i) {
      const std::optional<Ratio> key = to_ratio(state, below + 1 + i);
      if (!key) raise_wrong_type(state, function, below + 1 + i, "a number or a ratio");
      rank.keys[i] = key.value_or(Ratio{});
    }
    lua_settop(state, below);
    return rank;
  }

  // Raises a Lua error that says that the function's result at `index` has the wrong type.
  void raise_wrong_type(lua_State* state, const Script::Function& function, int index,
                        const char* expected) const {
    const bool is_nan = lua_type(state, index) == LUA_TNUMBER && !to_ratio(state, index);
    luaL_error(state, "%sreturned a %s value; expected %s", script_->error_prefix(function).c_str(),
               is_nan ? "NaN" : luaL_typename(state, index), expected);
  }

  std::unique_ptr<Script> script_;
  Functions functions_;
  // The cluster total that the Lua table stored under kCluster contains.
  std::optional<Quantities> cluster_;
  // The cache of ranks. If null, the script's rank_agent is called every time.
  std::unique_ptr<RankCache> cache_;
  // True if a function of the script has run since the snapshot was last compared.
  bool called_ = false;
  LazyAgentFacts late_facts_;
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
                  ": the script defines no policy function; expected a global function "
                  "rank_client, rank_agent, rank_victim or admits");
  }
  return std::make_unique<ScriptPolicy>(*std::move(script), functions, limits.ranks_max);
}

}  // namespace meseta::lua
