// Persistent volumes under faults. tools/mutants/by_hand.txt has the mistakes that this must
// notice.
#include <gtest/gtest.h>

#include <set>

#include "backends/sim/check/trial.hpp"
#include "backends/sim/faults/troubles.hpp"

namespace meseta {
namespace {

Scenario churning_scenario() {
  Scenario scenario;
  scenario.name = "s";
  scenario.duration = minutes(5);
  scenario.cluster = {{.name = "rack", .count = 1, .resources = "cpus:4;mem:4096;disk:1024"}};
  for (const char* const name : {"keeper", "visitor"}) {
    FrameworkSpec& framework = scenario.frameworks.emplace_back();
    framework.name = name;
    framework.role = "data";
    framework.checkpoint = framework.name == "keeper";
    framework.failover_timeout = framework.checkpoint ? hours(1) : seconds(1);
    framework.policy = "volume-churn";
    framework.parameters = {{"pause", "10s"}, {"steps", "60"}};
  }
  return scenario;
}

void expect_volumes_to_survive(TrialRequest request, std::uint64_t seeds,
                               const std::string& probe) {
  std::set<std::string> reached;
  for (request.scenario.seed = 1; request.scenario.seed <= seeds; ++request.scenario.seed) {
    const Trial trial = run_trial(request, {});
    ASSERT_TRUE(trial.failures.empty()) << "seed " << trial.seed << ": " << trial.failures.front();
    reached.insert(trial.probes.begin(), trial.probes.end());
  }
  EXPECT_TRUE(reached.contains(probe));
}

TEST(SimulatedVolumes, SurviveCrashesWhileTheDiskFails) {
  Scenario scenario = churning_scenario();
  FaultSpec failing{.kind = Trouble::FailingDisk, .at = seconds(5)};
  failing.agents = "rack";
  failing.heal = seconds(290);
  failing.size = 300'000;
  scenario.faults = {failing};
  for (int at = 20; at < 290; at += 17) {
    FaultSpec& crash =
        scenario.faults.emplace_back(FaultSpec{.kind = Trouble::Crash, .at = seconds(at)});
    crash.agents = "rack";
    crash.heal = seconds(1);
  }
  expect_volumes_to_survive(
      {scenario, {Trouble::SlowDisk, Trouble::HungDisk, Trouble::Crash, Trouble::Reformat}}, 100,
      "volumes: the data of a volume cannot be removed");
}

TEST(SimulatedVolumes, StayWithTheTasksOfARemovedFrameworkUntilTheyEnd) {
  Scenario scenario = churning_scenario();
  FaultSpec hung{.kind = Trouble::HungKills, .at = seconds(50)};
  hung.agents = "rack";
  hung.heal = minutes(3);
  FaultSpec crash{.kind = Trouble::Crash, .at = minutes(1)};
  crash.framework = "visitor";
  crash.heal = minutes(1);
  scenario.faults = {hung, crash};
  expect_volumes_to_survive({scenario, {}}, 30,
                            "volumes: a new volume waits for the end of an old one");
}

}  // namespace
}  // namespace meseta
