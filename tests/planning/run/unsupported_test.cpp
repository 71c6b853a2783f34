#include "planning/run/unsupported.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "model/reader/reader.hpp"

namespace meseta::planning {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

std::vector<std::string> parts(const std::vector<Unsupported>& found) {
  std::vector<std::string> parts;
  for (const Unsupported& one : found) parts.push_back(one.part);
  return parts;
}

Scenario read(const std::string& name, const std::vector<std::string>& overrides = {}) {
  return read_scenario("scenarios/" + name + ".yaml", overrides).value();
}

TEST(Unsupported, ASupportedScenarioLosesOnlyItsProfile) {
  Scenario laptop = read("laptop");
  ASSERT_FALSE(laptop.costs.master.empty());
  Scenario before = laptop;
  before.costs = {};
  EXPECT_THAT(strip_for_one_computer(laptop), IsEmpty());
  EXPECT_EQ(laptop, before);
}

TEST(Unsupported, FaultsAndCardsAreLeftOut) {
  Scenario quickstart = read("quickstart", {"policy.masters=3", "network.latency.fixed=1ms",
                                            "costs.receive=1us", "goals=[failover.wall < 1s]"});
  EXPECT_THAT(parts(strip_for_one_computer(quickstart)),
              ElementsAre("network", "costs", "faults", "policy.masters", "cluster[4].resources",
                          "frameworks[2].batch.task.cards", "goals[0]"));
  EXPECT_EQ(quickstart.cluster[4].resources, "cpus:32;mem:131072");
  EXPECT_EQ(quickstart.frameworks.size(), 3);
  EXPECT_THAT(strip_for_one_computer(quickstart), IsEmpty());
}

TEST(Unsupported, GoalsThatOnlyASimulationMeasuresAreLeftOut) {
  Scenario laptop = read("laptop", {"goals=[outage.longest < 1m, tasks.lost == 0, gpu_seconds > 0, "
                                    "waiting.max < 5s from 1s]"});
  EXPECT_THAT(parts(strip_for_one_computer(laptop)),
              ElementsAre("goals[0]", "goals[2]", "goals[3]"));
  EXPECT_EQ(laptop.goals.size(), 1);
}

TEST(Unsupported, TheCardsOfATraceAreLeftOutToo) {
  Scenario openb = read("openb");
  EXPECT_THAT(parts(strip_for_one_computer(openb)), ::testing::Contains("traces[0]"));
  EXPECT_THAT(strip_for_one_computer(openb), IsEmpty());
}

TEST(Unsupported, AClusterThatIsTooLargeIsRefused) {
  const auto found = [](const std::vector<std::string>& overrides) {
    Scenario laptop = read("laptop", overrides);
    return strip_for_one_computer(laptop);
  };
  EXPECT_THAT(found({"cluster.small.count=999"}), IsEmpty());
  EXPECT_THAT(parts(found({"cluster.small.count=1000"})), ElementsAre("cluster"));
  EXPECT_THAT(found({"frameworks.builds.batch.tasks=100000"}), IsEmpty());  // Most of them wait.
  const auto many = found({"frameworks.builds.batch.tasks=100000", "cluster.small.count=999"});
  ASSERT_THAT(parts(many), ElementsAre("frameworks"));
  EXPECT_EQ(many[0].why, "up to 4014 tasks may run at once");
  EXPECT_EQ(many[0].expected, "at most 4000 on one machine");
}

}  // namespace
}  // namespace meseta::planning
