// A framework that deactivates itself.
#include "tests/builders/demand.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta::deactivation_test {
namespace {

struct Deactivation : testing::Test {
  Deactivation() {
    m.elect();
    agent = m.admit_agent(kAgent);
    id = m.admit_framework(kFramework, info);
  }
  bool gets_offers(SessionId session) {
    m.advance(seconds(2));
    return !m.said<Offers>(session).empty();
  }

  MasterHarness m;
  FrameworkInfo info = framework_info("dev");
  AgentId agent;
  FrameworkId id;
};

TEST_F(Deactivation, ItsOffersAreRescindedOnceAndGoToOthers) {
  const OfferId offer = m.offers(kFramework).at(0).id;
  m.say(kFramework, DeactivateFramework{});
  EXPECT_EQ(m.said<Rescind>(kFramework).at(0).offers, std::vector{offer});
  m.say(kFramework, DeactivateFramework{});
  EXPECT_TRUE(m.said<Rescind>(kFramework).empty());
  m.admit_framework(kOther);
  EXPECT_TRUE(gets_offers(kOther));
}

TEST_F(Deactivation, NeitherAReviveNorADemandEndsIt) {
  m.say(kFramework, DeactivateFramework{});
  m.say(kFramework, Revive{});
  EXPECT_FALSE(gets_offers(kFramework));
  m.say(kFramework, RequestOffers{demand_for({copies(1, "cpus:1")}, "dev")});
  EXPECT_FALSE(gets_offers(kFramework));
}

TEST_F(Deactivation, ItKeepsItsTasksBeyondItsFailoverTimeout) {
  m.say(kFramework, launch_on({m.offers(kFramework).at(0).id}, {task("t", agent)}));
  m.say(kFramework, DeactivateFramework{});
  m.advance(info.failover_timeout + seconds(1));
  m.say(kFramework, Reconcile{});
  EXPECT_EQ(m.said<UpdateForward>(kFramework).size(), 1);
  m.close(kFramework);
  m.advance(info.failover_timeout + seconds(1));
  EXPECT_EQ(m.persisted<FrameworkRemoved>().size(), 1);
}

TEST_F(Deactivation, ASubscriptionOnAnySessionEndsIt) {
  for (const SessionId session : {kFramework, kAgain}) {
    m.say(kFramework, DeactivateFramework{});
    m.say(session, subscribe(info, id));
    EXPECT_EQ(m.said<Subscribed>(session).size(), 1);
    EXPECT_TRUE(gets_offers(session));
  }
}

TEST_F(Deactivation, AnEarlierUpdateDoesNotEndItButALaterOneDoes) {
  info.name = Text("earlier");
  m.say(kFramework, subscribe(info, id));
  m.say(kFramework, DeactivateFramework{});
  m.store();
  EXPECT_FALSE(gets_offers(kFramework));
  info.name = Text("later");
  m.say(kFramework, subscribe(info, id));
  m.store();
  EXPECT_TRUE(gets_offers(kFramework));
}

}  // namespace
}  // namespace meseta::deactivation_test
