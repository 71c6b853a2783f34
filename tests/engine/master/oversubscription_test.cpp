#include "engine/master/validation.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta {
namespace {

// An agent, and a framework with the capability for revocable resources.
struct MasterOversubscription : testing::Test {
  MasterOversubscription() {
    m.elect();
    agent = m.admit_agent(kAgent);
    FrameworkInfo info = framework_info();
    info.capabilities.revocable_resources = true;
    m.admit_framework(kFramework, info);
    EXPECT_EQ(m.offers(kFramework).size(), 1);
  }
  void say_total(const Resources& total) { m.say(kAgent, AgentTotal{total}); }
  void lend(std::string_view lent) {
    say_total(resources("cpus:4;mem:4096") + revocable(resources(lent)));
  }
  MasterHarness m;
  AgentId agent;
};

TEST_F(MasterOversubscription, WhatIsLentIsOfferedWithItsMark) {
  lend("cpus:2");
  EXPECT_TRUE(m.said<Rescind>(kFramework).empty());  // It had no revocable ones.
  const auto offers = m.offers(kFramework);
  ASSERT_EQ(offers.size(), 1);
  EXPECT_EQ(offers[0].resources, revocable(resources("cpus:2")));
}

TEST_F(MasterOversubscription, AnotherTotalTakesBackOffersOfWhatIsLent) {
  lend("cpus:2");
  const OfferId lent = m.offers(kFramework).at(0).id;
  lend("cpus:1");
  ASSERT_EQ(m.said<Rescind>(kFramework).size(), 1);
  EXPECT_EQ(m.said<Rescind>(kFramework)[0].offers, std::vector<OfferId>{lent});
  EXPECT_EQ(m.master().allocator()->total(agent).revocable(), revocable(resources("cpus:1")));
}

TEST_F(MasterOversubscription, WhoIsNotRegisteredSaysWhatItHasByItsGreeting) {
  m.say(kSecondAgent, greeting());
  m.say(kSecondAgent, AgentTotal{resources("cpus:4;mem:4096")});
  EXPECT_EQ(m.stats().ignored, 1);
}

TEST_F(MasterOversubscription, TheSameTotalAgainIsNoNews) {
  lend("cpus:2");
  ASSERT_EQ(m.offers(kFramework).size(), 1);
  lend("cpus:2");
  EXPECT_EQ(m.visible(), 0);
  EXPECT_EQ(m.stats().refusals, 0);
}

TEST_F(MasterOversubscription, AnOperationOnItsWayToTheAgentStillCounts) {
  lend("cpus:2");
  const Offer offer = m.offers(kFramework).at(0);
  OperateOnAgent call{.agent = agent};
  const Resources reserved = resources("cpus:1").push_reservation(reservation("dev"));
  call.operation.content = Operation::Reserve{{}, reserved};
  m.say(SessionId{99}, std::move(call));
  lend("cpus:1");
  EXPECT_EQ(m.stats().refusals, 0);
  EXPECT_EQ(m.master().allocator()->total(agent),
            resources("cpus:3;mem:4096") + reserved + revocable(resources("cpus:1")));
}

TEST(MasterValidation, ATaskTakesEachResourceEitherAsRevocableOrNot) {
  const Resources lent = revocable(resources("cpus:1"));
  EXPECT_TRUE(master::validate_taken(make_ref(lent + resources("mem:32"))));
  EXPECT_EQ(master::validate_taken(make_ref(lent + resources("cpus:1"))).error().message,
            "Task uses revocable and other cpus; expected only one of them");
}

TEST_F(MasterOversubscription, OnlyWhatIsLentMayChange) {
  const Resources held = m.master().allocator()->total(agent);
  say_total(resources("cpus:5;mem:4096"));
  say_total(resources("cpus:4;mem:4096;ports:[1-2]"));
  say_total(resources("cpus:3;mem:4096;cpus(dev):1"));
  say_total({});
  EXPECT_EQ(m.stats().refusals, 4);
  EXPECT_EQ(m.master().allocator()->total(agent), held);
}

TEST_F(MasterOversubscription, MoreThanCanBeCountedIsNotLent) {
  Resource lent = Resource::of(KnownName::Cpus, kQuantityMax);
  lent.revocable = true;
  Resources total = resources("cpus:4;mem:4096");
  Resource least = lent;
  least.scalar = kQuantityMax - Quantity::whole(4);
  say_total(total + Resources(least));
  EXPECT_EQ(m.stats().refusals, 0);
  say_total(total + Resources(lent));
  EXPECT_EQ(m.stats().refusals, 1);
}

TEST_F(MasterOversubscription, OthersThanAgentsSayNothingOfTotals) {
  m.say(kFramework, AgentTotal{resources("cpus:1")});
  m.say(SessionId{99}, AgentTotal{resources("cpus:1")});
  EXPECT_EQ(m.visible(), 0);
}

TEST_F(MasterOversubscription, ATotalBeforeTheAgentIsRegisteredIsPassedOver) {
  m.say(SessionId{12}, greeting(agent_info("cpus:1;mem:64", "other")));
  m.say(SessionId{12}, AgentTotal{resources("cpus:1;mem:64") + revocable(resources("cpus:1"))});
  m.store();
  EXPECT_EQ(m.said<AgentRegistered>(SessionId{12}).size(), 1);
  EXPECT_EQ(m.stats().refusals, 0);
}

}  // namespace
}  // namespace meseta
