#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <array>
#include <string>
#include <vector>

#include "tests/modules/lua/lua_cluster.hpp"

namespace meseta::lua_drf_property_test {
namespace {

constexpr std::array kRoles{"*", "eng", "eng/web", "eng/db", "ops"};
// The largest are beyond what floating point can tell apart in a share.
constexpr std::array kTotals{"cpus:4;mem:4096", "cpus:0.3;mem:100000", "cpus:16;mem:64;licences:2",
                             "cpus:3;mem:30000000000.001", "cpus:9000000000.007;mem:7"};
constexpr std::uint32_t kFrameworks = 12;  // More than the order compares one by one.

struct Step {
  std::uint32_t kind;
  std::uint32_t a;
  std::uint32_t b;
};

// Returns the grants that the step leads to.
Allocation::Lines apply(Allocation& cluster, const Step& step, std::uint32_t& agents) {
  const std::uint32_t agent = 1 + step.a % std::max(agents, 1U);
  const std::uint32_t framework = 1 + step.a % kFrameworks;
  switch (step.kind) {
    case 0:
    case 1:
      cluster.agent(++agents, kTotals[step.b % kTotals.size()]);
      break;
    case 2:
      cluster.decline(agent, seconds(step.b % 3));
      break;
    case 3:
      if (const auto& offers = cluster.offers[agent]; !offers.empty()) {
        const char* const task = "cpus:0.1;mem:3";
        cluster.accept(agent, offers.front().resources.contains(resources(task)) ? task : "");
      }
      break;
    case 4:
      cluster.end_tasks(agent);
      break;
    case 5:
      step.b % 2 == 0 ? cluster.suppress(framework) : cluster.revive(framework);
      break;
    default:
      cluster.allocator.set_weight(Text(kRoles[step.a % kRoles.size()]), 1 + step.b % 4000);
  }
  return cluster.wait(milliseconds(step.b % 2 * 700));
}

RC_GTEST_PROP(LuaDrf, AgreesWithTheBuiltInPolicy, ()) {
  AllocatorOptions options{.batch = std::nullopt};
  if (*rc::gen::arbitrary<bool>()) options.excluded_names.emplace_back(KnownName::Mem);
  LuaPolicy script("drf.lua");
  Allocation scripted(script.in(options));
  Allocation built_in(options);
  const auto below = [](std::uint32_t bound) {
    return *rc::gen::resize(100, rc::gen::inRange(0U, bound));
  };
  for (std::uint32_t n = 1; n <= kFrameworks; ++n) {
    const std::vector<std::string> roles{kRoles[below(kRoles.size())]};
    scripted.framework(n, roles);
    built_in.framework(n, roles);
  }
  std::array<std::uint32_t, 2> agents{};
  for (std::uint32_t left = below(150); left > 0; --left) {
    const Step step{below(7), below(1000), below(10'000)};
    RC_ASSERT(apply(scripted, step, agents[0]) == apply(built_in, step, agents[1]));
  }
  RC_ASSERT(script.failures.empty());
}

}  // namespace
}  // namespace meseta::lua_drf_property_test
