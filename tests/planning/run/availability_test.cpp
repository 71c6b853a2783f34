// Availability as a goal, for each kind of framework that says how many tasks it wants.
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "engine/resources/text_form.hpp"
#include "model/reader/reader.hpp"
#include "model/workload/custom_policies.hpp"
#include "model/workload/wants_tasks.hpp"
#include "planning/run/run_plan.hpp"
#include "planning/run/simulation.hpp"

namespace meseta::planning {
namespace {

// Launches two tasks, and never replaces them.
class LaunchesTwo final : public SchedulerPolicy, public WantsTasks {
 public:
  explicit LaunchesTwo(std::uint32_t wanted) : WantsTasks(wanted) {}

  void offered(std::span<const Offer> offers, Time, Calls& calls) override {
    for (const Offer& offer : offers) {
      if (launched_ == 2) return;
      const TaskInfo task{.name = Text("t" + std::to_string(++launched_)),
                          .agent = offer.agent,
                          .resources = make_ref(*parse_resources("cpus:1"))};
      calls.accept(launch_on({offer.id}, {make_ref(task)}));
    }
  }
  void update(const StatusUpdate&, Time, Calls&) override {}
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override { return {}; }

 private:
  int launched_ = 0;
};

class NoScenarioFiles final : public FileReader {
 public:
  Result<std::string> read(const std::string& path) override { return refuse(path); }
};

// Returns the result of the goal in a run of 100 minutes, in which one of two agents is lost for
// good after 50 minutes.
Result<GoalResult> result_of(const std::string& workload, const std::string& goal) {
  [[maybe_unused]] static const bool kAdded = [] {
    add_policy("wants-two", [] { return std::make_unique<LaunchesTwo>(2); });
    add_policy("wants-nothing", [] { return std::make_unique<LaunchesTwo>(0); });
    return true;
  }();
  NoScenarioFiles files;
  const auto scenario = parse_scenario(
      "name: s\nduration: 100m\ncluster: [{name: a, count: 2, resources: 'cpus:1;mem:1024'}]\n"
      "faults: [{at: 50m, kind: lose, agents: a-0000}]\n" +
          workload + "\ngoals: ['" + goal + "']\n",
      "s.yaml", {}, files);
  if (!scenario) return refuse(scenario.error().message);
  const auto goals = goals_of("s.yaml", *scenario);
  if (!goals) return refuse(goals.error().message);
  Progress progress(false, 80);
  Simulation simulation(*scenario, {.goals = *goals}, progress);
  simulation.run();
  RunOutcome outcome = simulation.outcome();
  add_goal_results(*goals, outcome);
  return outcome.summary.goals.front();
}

constexpr const char* kServicesFile =
    "services: [{name: app, command: run, instances: 2, resources: 'cpus:1;mem:64'}]";

TEST(Availability, IsTheSameForEachKindOfFramework) {
  for (const char* workload :
       {"frameworks: [{name: app, service: {instances: 2, task: {resources: 'cpus:1;mem:64'}}}]",
        "frameworks: [{name: app, policy: wants-two}]", kServicesFile}) {
    for (const char* goal :
         {"availability > 74.9% for app", "availability < 75% for app", "availability < 75%",
          "availability == 100% for app from 10m to 40m", "availability == 50% for app from 60m",
          "availability == 50% from 60m", "outage.longest >= 50m for app"}) {
      const auto result = result_of(workload, goal);
      ASSERT_TRUE(result) << result.error().message;
      EXPECT_TRUE(result->met) << workload << ": " << goal << ": " << to_text(result->value);
    }
  }
}

TEST(Availability, SaysWhyItCannotBeMeasured) {
  for (const char* goal : {"availability >= 0% for app", "outage.longest < 9h",
                           "availability >= 0% for app from 1m"}) {
    const auto result = result_of("frameworks: [{name: app, policy: wants-nothing}]", goal);
    ASSERT_TRUE(result) << result.error().message;
    EXPECT_FALSE(result->met) << goal;
    EXPECT_NE(result->why_unmeasured.find("WantsTasks"), std::string::npos) << goal;
  }
}

TEST(Availability, IsNotClaimedForAServiceOnAllAgents) {
  for (const char* goal : {"availability >= 0%", "availability >= 0% for all",
                           "availability >= 0% from 1m", "availability >= 0% for all from 1m"}) {
    const auto result = result_of(
        "services: [{name: app, command: run}, {name: all, command: run, instances: all}]", goal);
    ASSERT_TRUE(result) << result.error().message;
    EXPECT_FALSE(result->met) << goal;
    EXPECT_NE(result->why_unmeasured.find("instances: all"), std::string::npos) << goal;
  }
}

TEST(Availability, NoTotalHidesAServiceOnAllAgentsThatCannotRun) {
  for (const std::string cpus : {"0.1", "100"}) {
    const auto result = result_of(
        "services: [{name: app, command: run}, {name: all, command: run, instances: all, "
        "resources: 'cpus:" +
            cpus + "'}]",
        "outage.longest < 9h");
    ASSERT_TRUE(result) << result.error().message;
    EXPECT_EQ(result->met, cpus == "0.1") << result->why_unmeasured;
  }
}

TEST(Availability, ABoundAboveOneIsRefused) {
  EXPECT_FALSE(result_of(kServicesFile, "availability >= 99"));
  EXPECT_TRUE(result_of(kServicesFile, "availability >= 100%"));
}

TEST(Availability, IsTheOnlyKindOfFigureOfASingleService) {
  const auto result = result_of(kServicesFile, "tasks.lost == 0 for app");
  ASSERT_FALSE(result);
  EXPECT_NE(result.error().message.find("is a service"), std::string::npos);
}

}  // namespace
}  // namespace meseta::planning
