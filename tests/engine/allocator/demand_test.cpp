#include "tests/builders/demand.hpp"

#include <gmock/gmock.h>

#include "tests/builders/allocation.hpp"
#include "tests/builders/constraints.hpp"
#include "tests/fakes/glob_matchers.hpp"

namespace meseta::demand_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

struct Cluster : Allocation {
  using Allocation::Allocation;

  void ask(std::uint32_t n, const RoleDemand& demand) {
    EXPECT_EQ(refusal(allocator.set_demand(framework_id(n), demand, matchers)), "");
  }
  // `agent: copies` for each unanswered offer.
  Lines copies_offered() {
    Lines lines;
    for (const auto& [agent, grants] : offers) {
      for (const Grant& grant : grants)
        lines.push_back(std::to_string(agent) + ": " + std::to_string(grant.copies));
    }
    return lines;
  }
  void launch_all(std::uint32_t agent) {
    for (const Grant& grant : std::exchange(offers[agent], {})) {
      allocator.settle(grant.framework, grant.role, {grant.shape, grant.copies, grant.copies});
      allocator.launch(grant.framework, grant.role, grant.agent, grant.resources);
      tasks[agent].push_back(grant);
    }
  }
  void decline_copies(std::uint32_t agent, Duration refuse) {
    for (const Grant& grant : offers[agent])
      allocator.settle(grant.framework, grant.role, {grant.shape, grant.copies});
    decline(agent, refuse);
  }
  ClientDiagnosis why(std::uint32_t n) {
    return allocator.diagnose({.framework = framework_id(n)}, now)->clients.at(0);
  }
  Lines reasons(std::uint32_t n) {
    Lines lines;
    for (const ObstacleSummary& reason : why(n).reasons) lines.emplace_back(to_string(reason.kind));
    return lines;
  }

  GlobMatchers matchers;
};

TEST(Demand, GetsOnlyItsCopiesOnTheFullestAgentsWithRoom) {
  Cluster cluster;
  cluster.agent(1, "cpus:16;mem:4096");
  cluster.agent(2, "cpus:4;mem:4096");
  cluster.agent(3, "cpus:2;mem:100");
  cluster.framework(1);
  cluster.ask(1, demand_for({copies(5, "cpus:1;mem:512")}));
  EXPECT_THAT(cluster.run(), ElementsAre("2 -> 1", "1 -> 1"));
  EXPECT_EQ(cluster.offers[2].at(0).resources, resources("cpus:4;mem:2048"));
  EXPECT_EQ(cluster.offers[1].at(0).resources, resources("cpus:1;mem:512"));
  EXPECT_EQ(cluster.allocator.next_run(cluster.now), std::nullopt);
  EXPECT_THAT(cluster.why(1).own, ElementsAre(OfferObstacle::DemandMet));
}

TEST(Demand, IsSpreadEquallyOverTheEmptiestAgents) {
  Cluster cluster;
  for (std::uint32_t n = 1; n <= 3; ++n) cluster.agent(n, "cpus:" + std::to_string(4 * n));
  cluster.framework(1);
  RoleDemand demand = demand_for({copies(2, "cpus:1")});
  demand.placement = PreferredPlacement::Spread;
  cluster.ask(1, demand);
  cluster.run();
  EXPECT_THAT(cluster.copies_offered(), ElementsAre("2: 1", "3: 1"));
  cluster.launch_all(2);
  cluster.launch_all(3);
  demand.shapes = {copies(7, "cpus:1")};
  cluster.ask(1, demand);
  cluster.run();
  EXPECT_THAT(cluster.copies_offered(), ElementsAre("1: 2", "2: 2", "3: 3"));
}

TEST(Demand, CountsOffersThatAreOnTheirWay) {
  Cluster cluster;
  cluster.agent(1);
  cluster.framework(1);
  for (const std::uint32_t count : {2, 3}) {
    cluster.ask(1, demand_for({copies(0, "mem:1")}));
    cluster.ask(1, demand_for({copies(count, "cpus:1")}));
    cluster.run();
  }
  EXPECT_THAT(cluster.copies_offered(), ElementsAre("1: 2", "1: 1"));
}

TEST(Demand, GetsDeclinedCopiesAtOnceElsewhereAndLaterOnTheSameAgent) {
  Cluster cluster;
  cluster.agent(1, "cpus:1;ports:[1-100]");
  cluster.agent(2, "cpus:4;ports:[1-100]");
  cluster.framework(1);
  cluster.ask(1, demand_for({copies(1, "cpus:1", {.ports = 1})}));
  EXPECT_THAT(cluster.run(), ElementsAre("1 -> 1"));
  cluster.decline_copies(1, seconds(10));
  EXPECT_THAT(cluster.wait({}), ElementsAre("2 -> 1"));
  cluster.decline_copies(2, hours(1));
  EXPECT_THAT(cluster.wait(seconds(10)), IsEmpty());
  EXPECT_THAT(cluster.reasons(1), ElementsAre("refused before"));
  EXPECT_THAT(cluster.wait(seconds(1)), ElementsAre("1 -> 1"));
}

TEST(Demand, EndsWithoutShapesAndWithItsFramework) {
  for (const bool disconnects : {false, true}) {
    Cluster cluster;
    cluster.agent(1);
    cluster.framework(1);
    cluster.ask(1, demand_for({copies(0, "cpus:1")}));
    EXPECT_THAT(cluster.wait(hours(1)), IsEmpty());
    if (disconnects) {
      cluster.allocator.deactivate_framework(Allocation::framework_id(1));
      cluster.allocator.activate_framework(Allocation::framework_id(1));
    } else {
      cluster.ask(1, demand_for({}));
    }
    EXPECT_THAT(cluster.wait({}), ElementsAre("1 -> 1"));
    EXPECT_EQ(cluster.offers[1].at(0).resources, resources("cpus:4;mem:4096"));
  }
}

TEST(Demand, HasAtMostAHundredThousandCopiesInOpenOffers) {
  Cluster cluster;
  cluster.agent(1);
  cluster.framework(1);
  RoleDemand demand = demand_for({copies(60'000, "mem:0.001"), copies(40'001, "mem:0.002")});
  demand.offer_copies_max = 100'000;
  cluster.ask(1, demand);
  cluster.wait(seconds(5));
  EXPECT_THAT(cluster.copies_offered(), ElementsAre("1: 60000", "1: 40000"));
  cluster.launch_all(1);
  cluster.wait({});
  EXPECT_THAT(cluster.copies_offered(), ElementsAre("1: 1"));
}

TEST(Demand, IsPackedBehindManyAgentsThatDoNotSuitIt) {
  Cluster cluster;
  for (std::uint32_t n = 1; n <= 100; ++n) cluster.agent(n, "cpus:1");
  for (std::uint32_t n = 101; n <= 104; ++n) cluster.agent(n, "cpus:3;licences:3");
  cluster.framework(1);
  RoleDemand demand = demand_for({copies(7, "cpus:1;licences:1")});
  demand.offer_copies_max = 2;
  cluster.ask(1, demand);
  cluster.run();
  EXPECT_THAT(cluster.copies_offered(),
              ElementsAre("101: 2", "101: 1", "102: 2", "102: 1", "103: 1"));
}

TEST(Demand, ThatFitsNowhereIsServedWhenAnAgentGetsItsAttribute) {
  Cluster cluster;
  cluster.agent(1);
  cluster.framework(1);
  cluster.ask(1, demand_for({copies(1, "cpus:1", {.constraints = {{{exists("rack")}}}})}));
  EXPECT_THAT(cluster.wait(seconds(5)), IsEmpty());
  cluster.allocator.set_facts(Allocation::agent_id(1), facts("rack:a"), cluster.now);
  EXPECT_THAT(cluster.wait({}), ElementsAre("1 -> 1"));
}

TEST(Demand, WithABadRegexChangesNothing) {
  Cluster cluster;
  cluster.agent(1);
  cluster.framework(1);
  cluster.ask(1, demand_for({copies(2, "cpus:1")}));
  const auto bad = demand_for({copies(1, "cpus:1", {.constraints = {{{matches("a", "!")}}}})});
  EXPECT_FALSE(cluster.allocator.set_demand(Allocation::framework_id(1), bad, cluster.matchers));
  cluster.run();
  EXPECT_THAT(cluster.copies_offered(), ElementsAre("1: 2"));
}

TEST(Demand, OfIdleFrameworksDoesNotStarveALargeOne) {
  Cluster cluster;
  cluster.agent(1);
  cluster.agent(2);
  for (std::uint32_t n = 1; n <= 100; ++n) {
    cluster.framework(n);
    cluster.ask(n, demand_for({copies(n == 100 ? 4 : 0, "cpus:1")}));
  }
  cluster.run();
  cluster.launch_all(1);
  cluster.ask(100, demand_for({}));
  EXPECT_THAT(cluster.run(), ElementsAre("1 -> 100", "2 -> 100"));
}

TEST(Demand, IsCutByTheMaximumOfferUntilTheNextIntervalOrTheNextDemand) {
  Cluster cluster({.batch = std::nullopt, .max_offer = {{KnownName::Cpus, Quantity::whole(2)}}});
  cluster.agent(1, "cpus:8");
  cluster.framework(1);
  cluster.ask(1, demand_for({copies(6, "cpus:1")}));
  EXPECT_THAT(cluster.wait(milliseconds(999)), ElementsAre("1 -> 1"));
  EXPECT_THAT(cluster.reasons(1), ElementsAre("recently offered"));
  EXPECT_THAT(cluster.wait(milliseconds(1)), ElementsAre("1 -> 1"));
  cluster.ask(1, demand_for({copies(6, "cpus:1")}));
  EXPECT_THAT(cluster.wait({}), ElementsAre("1 -> 1"));
  EXPECT_THAT(cluster.copies_offered(), ElementsAre("1: 2", "1: 2", "1: 2"));
  cluster.ask(1, demand_for({copies(1, "cpus:2.001")}));
  EXPECT_THAT(cluster.reasons(1), ElementsAre("not enough free"));
}

TEST(Demand, LeavesWhatIsGuaranteedToOthersAndGetsItsOwnGuaranteeFirst) {
  const QuotaConfig sure{.role = Text("a"), .guarantees = {{KnownName::Cpus, Quantity::whole(3)}}};
  Cluster cluster({.batch = std::nullopt, .quotas = {sure}});
  cluster.agent(1, "cpus:4;mem:100");
  cluster.framework(1, {"a"});
  cluster.framework(2, {"b"});
  cluster.ask(1, demand_for({copies(1, "mem:90")}, "a"));
  cluster.ask(2, demand_for({copies(0, "cpus:1")}, "b"));
  cluster.run();
  cluster.launch_all(1);
  cluster.ask(2, demand_for({copies(4, "cpus:1")}, "b"));
  cluster.run();
  EXPECT_THAT(cluster.copies_offered(), ElementsAre("1: 1"));
  EXPECT_THAT(cluster.reasons(2), ElementsAre("held for quota guarantees"));
  cluster.decline_copies(1, {});
  cluster.revive(2);
  cluster.ask(1, demand_for({copies(3, "cpus:1")}, "a"));
  EXPECT_THAT(cluster.run(), ElementsAre("1 -> 1 (a)", "1 -> 2 (b)"));
}

// With the 8 cpus of framework 1, role a would come after role b.
TEST(Demand, ThatFitsNowhereIsBlocked) {
  Cluster cluster;
  cluster.agent(1, "cpus:8");
  cluster.agent(2, "mem:300");
  for (std::uint32_t n = 1; n <= 3; ++n) cluster.framework(n, {n < 3 ? "a" : "b"});
  cluster.ask(1, demand_for({copies(2, "cpus:8")}, "a"));
  cluster.ask(2, demand_for({copies(0, "mem:200")}, "a"));
  cluster.ask(3, demand_for({copies(1, "mem:100")}, "b"));
  EXPECT_THAT(cluster.run(), UnorderedElementsAre("1 -> 1 (a)", "2 -> 3 (b)"));
  EXPECT_TRUE(cluster.why(1).blocked);
  cluster.ask(2, demand_for({copies(1, "mem:200")}, "a"));
  cluster.ask(3, demand_for({copies(2, "mem:100")}, "b"));
  EXPECT_THAT(cluster.run(), ElementsAre("2 -> 2 (a)"));
}

TEST(Demand, IsExplainedByTheShapeThatGetsFurthest) {
  Cluster cluster;
  cluster.allocator.add_agent(Allocation::agent_id(1), resources("cpus:4"), cluster.now,
                              facts("rack:a"));
  cluster.agent(2, "cpus:4;ports:[1-9]");
  cluster.agent(3, "cpus(other):4;ports:[80-80]");
  cluster.framework(1);
  const CountedShape in_rack = copies(1, "cpus:1", {.constraints = {{{equals("rack", "a")}}}});
  cluster.ask(1, demand_for({in_rack}));
  EXPECT_THAT(cluster.reasons(1), ElementsAre("offer constraints", "next in order"));
  cluster.ask(1, demand_for({copies(1, "cpus:1;ports:[80-80]"), copies(1, "cpus:5")}));
  EXPECT_THAT(cluster.reasons(1),
              ElementsAre("agent too small", "not enough free", "reserved for other roles"));
}

}  // namespace
}  // namespace meseta::demand_test
