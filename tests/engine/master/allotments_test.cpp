// Room that a framework takes without tasks.
#include <string>
#include <vector>

#include "tests/builders/acls.hpp"
#include "tests/builders/demand.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta::allotments_test {
namespace {

// Two agents of 4 cpus, and a framework in the role dev that holds their offers.
struct Allotting {
  explicit Allotting(MasterOptions options = {.allotments = true}) : m(std::move(options)) {
    m.elect();
    first = m.admit_agent(kAgent);
    second = m.admit_agent(kSecondAgent, agent_info("cpus:4;mem:4096", "second"));
    m.admit_framework(kFramework);
    for (const Offer& offer : m.offers(kFramework)) offers.push_back(offer.id);
  }
  static AllotmentPart part(std::vector<AgentId> agents, std::string_view each,
                            std::uint32_t tasks = 1) {
    return {std::move(agents), make_ref(resources(each)), tasks};
  }
  // Returns the refusals.
  std::string allot(std::vector<AllotmentPart> parts) {
    m.say(kFramework, Allot{offers, std::move(parts), Duration{}});
    const std::vector<Allotted> answers = m.said<Allotted>(kFramework);
    std::string all;
    for (const Allotted::Refusal& one : answers.at(0).refusals) {
      all += std::to_string(one.part) + "." + std::to_string(one.agent) +
             (one.state == TaskState::Dropped ? " dropped " : " error ");
    }
    return all;
  }
  std::string offered(SessionId session = kFramework) {
    m.advance(seconds(1));
    std::string all;
    for (const Offers& message : m.said<Offers>(session)) {
      for (const Offer& offer : message.offers) all += to_string(offer.resources) + " ";
    }
    return all;
  }

  MasterHarness m;
  AgentId first;
  AgentId second;
  std::vector<OfferId> offers;
};

TEST(MasterAllotments, RoomIsUsedUntilItsEndAndTheRestIsOfferedAgain) {
  Allotting a;
  EXPECT_EQ(a.allot({a.part({a.first, a.second}, "cpus:3;mem:96")}), "");
  EXPECT_TRUE(a.m.said<RunTask>(kAgent).empty());
  EXPECT_EQ(a.offered(), "cpus:1;mem:4000 cpus:1;mem:4000 ");
  a.m.say(kFramework, EndAllotment{{a.part({a.second}, "cpus:2;mem:64")}});
  EXPECT_EQ(a.offered(), "cpus:2;mem:64 ");
}

TEST(MasterAllotments, NoMoreIsReleasedThanTheFrameworkHas) {
  Allotting a;
  a.allot({a.part({a.first, a.second}, "cpus:4;mem:4096")});
  a.m.admit_framework(kOther);
  a.m.say(kOther, EndAllotment{{a.part({a.first}, "cpus:1")}});
  a.m.say(kFramework, EndAllotment{{a.part({a.first}, "cpus:5"), {.agents = {a.second}}}});
  EXPECT_EQ(a.offered(kOther), "");
  EXPECT_EQ(a.m.stats().ignored, 3);
}

TEST(MasterAllotments, APartIsRefusedOnlyWhereItDoesNotFit) {
  Allotting a;
  EXPECT_EQ(a.allot({a.part({a.second}, "cpus:3"), a.part({a.first, a.second}, "cpus:2"),
                     a.part({a.first}, "")}),
            "1.1 error 2.0 error ");
  EXPECT_EQ(a.offered(), "cpus:2;mem:4096 cpus:1;mem:4096 ");
}

TEST(MasterAllotments, APartOnARescindedOfferIsDropped) {
  Allotting a;
  a.m.close(kAgent);
  EXPECT_EQ(a.allot({a.part({a.first, a.second}, "cpus:1")}), "0.0 dropped ");
}

TEST(MasterAllotments, TheyNeedTheOptionAndThePermissionToRunTasks) {
  const MasterOptions forbidding{.acls = acls({{Action::RunTasks, none(), any()}}),
                                 .allotments = true};
  for (const MasterOptions& options : {MasterOptions{}, forbidding}) {
    Allotting a(options);
    EXPECT_EQ(a.allot({a.part({a.first}, "cpus:1")}), "0.0 error ");
    EXPECT_EQ(a.offered(), "cpus:4;mem:4096 cpus:4;mem:4096 ");
  }
}

TEST(MasterAllotments, EachTaskTakesACopyOfTheDemand) {
  Allotting a;
  a.m.say(kFramework, RequestOffers{demand_for({copies(3, "cpus:1")}, "dev")});
  a.m.say(kFramework, Decline{std::exchange(a.offers, {}), Duration{}});
  a.m.advance(seconds(1));
  const Offer offer = a.m.said<Offers>(kFramework).at(0).offers.at(0);
  a.offers = {offer.id};
  EXPECT_EQ(a.allot({a.part({offer.agent}, "cpus:2", 2)}), "");
  EXPECT_EQ(a.offered(), "cpus:1 ");
}

TEST(MasterAllotments, TheyEndWhenTheAgentRegistersAgain) {
  Allotting a;
  a.allot({a.part({a.first, a.second}, "cpus:4;mem:4096")});
  a.m.say(kAgain, RegisterAgent{a.first, agent_info()});
  EXPECT_EQ(a.m.said<AgentFailure>(kFramework).at(0).agent, a.first);
  EXPECT_EQ(a.offered(), "cpus:4;mem:4096 ");
}

TEST(MasterAllotments, TheyEndWithTheAgent) {
  Allotting a;
  a.allot({a.part({a.first}, "cpus:4;mem:4096")});
  a.m.report(PeerSilent{NodeId{kAgent.value}, a.m.now()});
  a.m.store();
  EXPECT_EQ(a.m.said<AgentFailure>(kFramework).at(0).agent, a.first);
  a.m.say(kFramework, EndAllotment{{a.part({a.first}, "cpus:4;mem:4096")}});
  EXPECT_EQ(a.m.stats().ignored, 1);
}

TEST(MasterAllotments, TheyEndWithTheFramework) {
  Allotting a;
  a.allot({a.part({a.first, a.second}, "cpus:4;mem:4096")});
  a.m.admit_framework(kOther);
  a.m.say(kFramework, Teardown{});
  a.m.store();
  EXPECT_EQ(a.offered(kOther), "cpus:4;mem:4096 cpus:4;mem:4096 ");
}

}  // namespace
}  // namespace meseta::allotments_test
