// The conditions for offers of an agent, and the runs that are due when they change.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <vector>

#include "tests/builders/allocation.hpp"
#include "tests/builders/constraints.hpp"
#include "tests/fakes/glob_matchers.hpp"

namespace meseta::terms_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

struct Cluster : Allocation {
  explicit Cluster(AllocatorOptions options = {.batch = std::nullopt})
      : Allocation(std::move(options)) {}

  void host(std::uint32_t n, std::string_view attributes, std::string_view hostname = "host") {
    allocator.add_agent(agent_id(n), resources("cpus:4;mem:4096"), now,
                        facts(attributes, hostname));
  }
  void subscribe(std::uint32_t n, const OfferConstraints& wanted) {
    GlobMatchers matchers;
    const std::vector<Text> roles{Text("*")};
    const Subscription terms{.framework = framework_id(n),
                             .name = Text("framework-" + std::to_string(n)),
                             .roles = roles,
                             .constraints = std::make_shared<ConstraintFilter>(
                                 *ConstraintFilter::compile(wanted, matchers))};
    if (known.insert(n).second) return allocator.add_framework(terms);
    allocator.update_framework(terms);
  }
  // Adds a framework that suppresses the role `spare`, in which no offer is too small for it.
  void add_modest(std::uint32_t n, const std::vector<std::string>& roles) {
    const std::vector<SmallestOffer> smallest{{Text("spare"), {}}};
    allocator.add_framework({.framework = framework_id(n),
                             .name = Text("framework-" + std::to_string(n)),
                             .roles = texts(roles),
                             .suppressed = texts({"spare"}),
                             .smallest_offers = smallest});
  }

  std::set<std::uint32_t> known;
};

TEST(Terms, ConstraintsChooseAmongAgents) {
  Cluster cluster;
  cluster.host(1, "rack:a");
  cluster.host(2, "rack:b");
  cluster.subscribe(1, constraints("*", {{{equals("rack", "b")}}}));
  EXPECT_THAT(cluster.run(), ElementsAre("2 -> 1"));
  cluster.subscribe(2, {});
  EXPECT_THAT(cluster.run(), ElementsAre("1 -> 2"));
}

TEST(Terms, ThatLetMoreBeOfferedMakeARunDue) {
  Cluster cluster;
  cluster.host(1, "rack:a");
  cluster.subscribe(1, constraints("*", {{{equals("rack", "b")}}}));
  EXPECT_THAT(cluster.wait(seconds(3)), IsEmpty());
  cluster.subscribe(1, constraints("*", {{{equals("rack", "c")}}}));
  EXPECT_EQ(cluster.allocator.next_run(cluster.now), std::nullopt);
  cluster.subscribe(1, constraints("*", {{{equals("rack", "a")}}}));
  EXPECT_THAT(cluster.wait({}), ElementsAre("1 -> 1"));
}

TEST(Terms, OtherAttributesMakeARunDueAndRefusalsVoid) {
  Cluster cluster;
  cluster.host(1, "rack:a");
  cluster.subscribe(1, {});
  EXPECT_THAT(cluster.run(), ElementsAre("1 -> 1"));
  cluster.decline(1, seconds(100));
  cluster.allocator.set_facts(Allocation::agent_id(1), facts("rack:a"), cluster.now);
  EXPECT_THAT(cluster.wait(seconds(3)), IsEmpty());
  cluster.allocator.set_facts(Allocation::agent_id(1), facts("rack:a", "h2"), cluster.now);
  EXPECT_THAT(cluster.wait(seconds(3)), IsEmpty()) << "the hostname is no attribute";
  cluster.allocator.set_facts(Allocation::agent_id(1), facts("rack:b", "h2"), cluster.now);
  EXPECT_THAT(cluster.wait({}), ElementsAre("1 -> 1"));
}

TEST(Terms, WhatComesOntoTheWhitelistIsOffered) {
  Cluster cluster({.batch = std::nullopt, .whitelist = {{Text("h2")}}});
  cluster.host(1, "", "h1");
  cluster.host(2, "", "h2");
  cluster.subscribe(1, {});
  EXPECT_THAT(cluster.run(), ElementsAre("2 -> 1"));
  const auto diagnosis = cluster.allocator.diagnose(
      {.framework = Allocation::framework_id(1), .role = Text("*")}, cluster.now);
  EXPECT_EQ(diagnosis->clients[0].reasons[0].kind, OfferObstacle::NotWhitelisted);
  cluster.allocator.set_whitelist({{Text("h1")}}, cluster.now);
  EXPECT_THAT(cluster.wait({}), ElementsAre("1 -> 1"));
  cluster.decline(2, Duration{});
  EXPECT_THAT(cluster.wait(seconds(3)), IsEmpty());
}

TEST(Terms, GpusThatComeLaterMakeItAnAgentWithGpus) {
  Cluster cluster;
  cluster.host(1, "");
  cluster.allocator.update_agent(Allocation::agent_id(1), agent_resources("cpus:4;mem:4096;gpus:1"),
                                 cluster.now);
  cluster.subscribe(1, {});
  EXPECT_THAT(cluster.run(), IsEmpty());
  cluster.allocator.update_agent(Allocation::agent_id(1), resources("cpus:4;mem:4096"),
                                 cluster.now);
  EXPECT_THAT(cluster.wait({}), ElementsAre("1 -> 1"));
}

TEST(Terms, TheOrderOfTheRolesInASubscriptionDoesNotMatter) {
  for (const Cluster::Lines& roles : {Cluster::Lines{"spare", "web"}, {"web", "spare"}}) {
    Cluster cluster({.batch = std::nullopt,
                     .smallest_offers = *parse_smallest_offers("cpus:1"),
                     .max_offer = *parse_max_offer("cpus:1")});
    cluster.agent(1, "cpus:1.5");
    cluster.framework(1);
    EXPECT_THAT(cluster.run(), ElementsAre("1 -> 1"));
    cluster.add_modest(2, roles);
    cluster.decline(1);
    EXPECT_THAT(cluster.wait({}), ElementsAre("1 -> 2 (web)")) << roles.front() << " is first";
  }
}

TEST(Terms, ASmallerMinimumThatAddsHeadroomMakesARunDue) {
  Cluster cluster(
      {.batch = std::nullopt,
       .smallest_offers = *parse_smallest_offers("cpus:1"),
       .quotas = {{.role = Text("spare"), .guarantees = {{KnownName::Cpus, Quantity::whole(1)}}}}});
  cluster.agent(1, "cpus:1");
  cluster.agent(2, "cpus:0.5");
  cluster.agent(3, "cpus:0.5");
  cluster.framework(1);
  EXPECT_THAT(cluster.wait(seconds(3)), IsEmpty());
  cluster.add_modest(2, {"spare"});  // The small agents can now meet the guarantee.
  EXPECT_THAT(cluster.wait({}), ElementsAre("1 -> 1"));
}

}  // namespace
}  // namespace meseta::terms_test
