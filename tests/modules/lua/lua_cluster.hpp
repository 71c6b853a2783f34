// LuaCluster is an Allocation whose policy is a script, run by the real module.
#pragma once

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdio>
#include <fstream>
#include <string>
#include <vector>

#include "modules/loader/modules.hpp"
#include "tests/builders/allocation.hpp"
#include "tests/builders/demand.hpp"
#include "tests/fakes/glob_matchers.hpp"

namespace meseta {

class LuaPolicy {
 public:
  // `script` is the text of one, or the name of a file in libs/modules/policies.
  explicit LuaPolicy(const std::string& script, ModuleParameters parameters = {}) {
    if (!is_policy_script(script)) std::ofstream(file_) << script;
    parameters.push_back(
        {"script", is_policy_script(script) ? "libs/modules/policies/" + script : file_});
    const LibraryRequest library{.file = LUA_MODULE, .modules = {{kName, parameters}}};
    EXPECT_EQ(refusal(modules_.load({&library, 1})), "");
    modules_.on_policy_failure(
        [this](const std::string&, const std::string& why) { failures += from_line(why); });
  }
  LuaPolicy(const LuaPolicy&) = delete;
  LuaPolicy& operator=(const LuaPolicy&) = delete;
  ~LuaPolicy() { std::remove(file_.c_str()); }

  // Why it cannot be created. Empty: it can.
  std::string error() { return from_line(refusal(modules_.check_policy(kName))); }
  AllocatorOptions in(AllocatorOptions options) {
    options.policy_maker = modules_.policy_maker(kName);
    return options;
  }

  std::string failures;

 private:
  static constexpr const char* kName = "meseta_lua";

  // Leaves out the path.
  static std::string from_line(const std::string& message) {
    const std::size_t end = message.find(".lua:");
    return end == std::string::npos ? message : message.substr(end + 5);
  }

  std::string file_ = ::testing::TempDir() + "policy-" + std::to_string(getpid()) + ".lua";
  Modules modules_;
};

struct LuaCluster : LuaPolicy, Allocation {
  explicit LuaCluster(const std::string& script, ModuleParameters parameters = {})
      : LuaPolicy(script, std::move(parameters)), Allocation(in({.batch = std::nullopt})) {}

  // The agent that framework 1 is offered for one task, which it then launches.
  std::uint32_t place(std::string_view task, std::uint32_t cards = 0) {
    EXPECT_TRUE(allocator.set_demand(framework_id(1),
                                     demand_for({copies(1, task, {.cards = cards})}), matchers));
    std::vector<Grant> grants;
    allocator.run(now, grants);
    if (grants.size() != 1) return 0;
    const Grant& grant = grants.front();
    allocator.settle(grant.framework, grant.role, {grant.shape, 1, 1});
    allocator.launch(grant.framework, grant.role, grant.agent, grant.resources);
    return grant.agent.number;
  }

  GlobMatchers matchers;
};

}  // namespace meseta
