#include <gmock/gmock.h>

#include "tests/builders/allocation.hpp"
#include "tests/builders/demand.hpp"
#include "tests/fakes/glob_matchers.hpp"

namespace meseta::priority_diagnosis_test {
namespace {

ObstacleDetails obstacle(const Allocation& cluster, std::uint32_t n) {
  const auto found =
      cluster.allocator.diagnose({.framework = Allocation::framework_id(n)}, cluster.now);
  return found->clients.at(0).reasons.at(0).classes.at(0).obstacle;
}

void ask(Allocation& cluster, std::uint32_t n, const char* role, Priority priority) {
  GlobMatchers matchers;
  cluster.framework(n, {role});
  const RoleDemand demand = demand_for({copies(1, "cpus:4", {.priority = priority})}, role);
  ASSERT_TRUE(cluster.allocator.set_demand(Allocation::framework_id(n), demand, matchers));
}

TEST(PriorityDiagnosis, NamesTheClientThatTheRunServes) {
  for (const bool preemption : {false, true}) {
    for (const char* const role : {"a", "b"}) {
      Allocation cluster({.batch = std::nullopt, .preemption = preemption});
      cluster.agent(1);
      ask(cluster, 1, "a", -1);
      ask(cluster, 2, role, 0);
      const std::uint32_t named = obstacle(cluster, 1).kind == OfferObstacle::None ? 1 : 2;
      cluster.run();
      EXPECT_EQ(cluster.offers[1].at(0).framework.number, named) << preemption << role;
    }
  }
}

TEST(PriorityDiagnosis, DoesNotBlameAGuaranteeThatIsLent) {
  Allocation cluster({.batch = std::nullopt, .preemption = true});
  cluster.agent(1);
  const std::vector<Quantities::Amount> cpu{{KnownName::Cpus, Quantity{1000}}};
  ASSERT_TRUE(cluster.allocator.set_quotas({{Text("a"), cpu, {}, true}, {Text("b"), cpu}}, false,
                                           cluster.now));
  ask(cluster, 1, "c", 0);
  EXPECT_EQ(obstacle(cluster, 1).bounds.at(0).role.view(), "b");
}

}  // namespace
}  // namespace meseta::priority_diagnosis_test
