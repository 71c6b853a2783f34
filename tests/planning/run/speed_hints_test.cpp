#include "planning/run/speed_hints.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "model/reader/reader.hpp"

namespace meseta::planning::speed_hints_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr RunWork kFewOffers{.tasks = 1'000'000, .offers = 29'000'000};
constexpr RunWork kManyOffers{.tasks = 1'000'000, .offers = 31'000'000};

auto on_demand() { return HasSubstr("offers=on_demand'. This changes the wait times"); }
auto placement() { return HasSubstr("--set detail=placement"); }

Scenario shipped(const std::string& name, const std::vector<std::string>& overrides = {}) {
  return read_scenario("scenarios/" + name + ".yaml", overrides).value();
}

TEST(SpeedHints, DemandsAreNamedOnlyIfOffersTakeMostOfTheTime) {
  const Scenario c2m = shipped("c2m");
  EXPECT_THAT(speed_hints(c2m, kManyOffers), ElementsAre(on_demand(), placement()));
  EXPECT_THAT(speed_hints(c2m, kFewOffers), ElementsAre(placement()));
  EXPECT_THAT(speed_hints(c2m, {}), ElementsAre(placement()));
}

TEST(SpeedHints, NoneIsNamedThatTheScenarioHasOrCannotHave) {
  EXPECT_THAT(speed_hints(shipped("openb"), kManyOffers), IsEmpty());
  EXPECT_THAT(speed_hints(shipped("openb-tight"), kManyOffers), ElementsAre(on_demand()));
  EXPECT_THAT(speed_hints(shipped("partition"), kFewOffers), IsEmpty());
  Scenario custom = shipped("openb-tight");
  custom.frameworks[0].policy = "own";
  EXPECT_THAT(speed_hints(custom, kManyOffers), IsEmpty());
}

TEST(SpeedHints, ParallelJobsSaveTheirOffersOnlyInOneFramework) {
  EXPECT_THAT(speed_hints(shipped("swf", {"detail=full"}), kManyOffers), ElementsAre(placement()));
  const Scenario two =
      shipped("swf", {"detail=full", "frameworks=[{name: a, trace: {}}, {name: b, trace: {}}]"});
  EXPECT_THAT(speed_hints(two, kManyOffers), IsEmpty());
  EXPECT_THAT(speed_hints(two, kFewOffers), ElementsAre(placement()));
}

TEST(SpeedHints, BeforeARunEachArrivalCountsAsAnOfferOfEachAgent) {
  EXPECT_THAT(speed_hints(shipped("c2m")), ElementsAre(placement()));
  Scenario idle = shipped("c2m", {"frameworks.batch.suppress_when_idle=true"});
  EXPECT_THAT(speed_hints(idle), ElementsAre(on_demand(), placement()));
  EXPECT_THAT(speed_hints(shipped("openb-tight")), IsEmpty());  // Its offers are few.
  idle.frameworks[0].batch->arrivals = {};
  EXPECT_THAT(speed_hints(idle), ElementsAre(placement()));
}

TEST(SpeedHints, TasksArePlannedOnlyIfAllEnd) {
  EXPECT_EQ(planned_tasks(shipped("c2m")), 2'000'000U);
  EXPECT_EQ(planned_tasks(shipped("examples/batsim", {"traces.scale=2"})),
            2 * planned_tasks(shipped("examples/batsim")));
  EXPECT_EQ(planned_tasks(shipped("openb-packed")), 0U);
  EXPECT_EQ(planned_tasks(shipped("quickstart")), 0U);
}

}  // namespace
}  // namespace meseta::planning::speed_hints_test
