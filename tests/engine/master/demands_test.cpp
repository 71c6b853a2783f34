#include "tests/builders/demand.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta::demands_test {
namespace {

// One agent of 4 cpus, and a framework in the role dev.
struct MasterDemands : testing::Test {
  MasterDemands() {
    m.elect();
    agent = m.admit_agent(kAgent);
    framework = m.admit_framework(kFramework);
  }
  std::vector<Offer> ask(std::vector<CountedShape> shapes) {
    m.say(kFramework, RequestOffers{demand_for(std::move(shapes), "dev")});
    return m.offers(kFramework);
  }
  // The shapes and resources of the offers until the next interval.
  std::string next() {
    m.advance(seconds(1));
    std::string all;
    for (const Offers& message : m.said<Offers>(kFramework)) {
      for (const Offer& offer : message.offers)
        all += offer.shape.str() + "=" + to_string(offer.resources) + " ";
    }
    return all;
  }

  MasterHarness m;
  AgentId agent;
  FrameworkId framework;
};

TEST_F(MasterDemands, CopiesThatAreNotLaunchedReturn) {
  const Offer offer = ask({copies(3, "cpus:1", {.name = Text("web")})}).at(0);
  EXPECT_EQ(offer.shape, Text("web"));
  // The second has the name of the first, and is refused.
  m.say(kFramework,
        launch_on({offer.id}, {task("a", agent, "cpus:0.5"), task("a", agent, "cpus:1")},
                  Duration{}));
  EXPECT_EQ(next(), "web=cpus:2 ");
}

TEST_F(MasterDemands, ATaskTakesACopyOfItsOwnSizeFromSeveralOffers) {
  const auto offers = ask({copies(1, "cpus:2"), copies(2, "cpus:0.5")});
  m.say(kFramework,
        launch_on({offers.at(0).id, offers.at(1).id}, {task("a", agent, "cpus:0.5")}, Duration{}));
  EXPECT_EQ(next(), "cpus:2=cpus:2 cpus:0.5=cpus:0.5 ");
}

TEST_F(MasterDemands, AGroupTakesOneCopy) {
  const Offer offer = ask({copies(2, "cpus:1;mem:100")}).at(0);
  const Operation::LaunchGroup group{
      .executor =
          make_ref(ExecutorInfo{.name = Text("e"), .resources = resources("cpus:0.1;mem:32")}),
      .tasks = {task("a", agent, "cpus:0.1"), task("b", agent, "cpus:0.1")}};
  m.say(kFramework, Accept{{offer.id}, {{.content = group}}, Duration{}});
  EXPECT_EQ(m.master().tasks(), 2);
  EXPECT_EQ(next(), "cpus:1;mem:100=cpus:1;mem:100 ");
}

TEST_F(MasterDemands, CopiesReturnOnceHoweverTheirOfferEnds) {
  Offer offer = ask({copies(1, "cpus:1")}).at(0);
  m.say(kFramework, Decline{{offer.id, offer.id}, Duration{}});
  EXPECT_EQ(next(), "cpus:1=cpus:1 ");
  offer = m.said<Offers>(kFramework).at(0).offers.at(0);
  m.say(kFramework, launch_on({offer.id, OfferId{7, 99}}, {task("a", agent)}));
  EXPECT_EQ(next(), "cpus:1=cpus:1 ");
  m.close(kAgent);
  m.admit_agent(kSecondAgent);
  EXPECT_EQ(next(), "cpus:1=cpus:1 ");
}

TEST_F(MasterDemands, AnInvalidOneIsRefusedAndTheLastStays) {
  EXPECT_TRUE(ask({copies(0, "cpus:1")}).empty());
  m.say(kFramework, RequestOffers{demand_for({copies(1, "cpus:1")}, "other")});
  EXPECT_TRUE(ask({copies(1, "cpus:1"), CountedShape{}}).empty());
  EXPECT_EQ(m.stats().refusals, 2);
  EXPECT_EQ(next(), "");
}

}  // namespace
}  // namespace meseta::demands_test
