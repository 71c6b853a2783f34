// The other rules are shown mistakes of the policy, see tools/mutants/by_hand.txt.
#include "backends/sim/checkers/data_checker.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "backends/sim/check/trial.hpp"
#include "backends/sim/world.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "services/data/data_offers.hpp"

namespace meseta::data_checker_test {
namespace {

services::TaskSpec database() {
  return {.resources = "cpus:1",
          .role = "shop",
          .data = {"files", 10},
          .sidecars = {{.name = "logs", .resources = "cpus:0.1"}}};
}

Scenario shop() {
  const services::ServiceSpec web{
      "web", {.resources = "cpus:1", .uses = {"db"}}, {.everywhere = true}};
  Scenario scenario{.name = "shop", .duration = minutes(5)};
  scenario.cluster = {{.name = "a", .count = 3, .resources = "cpus:4;mem:1024;disk:1000"}};
  scenario.frameworks = {
      {.name = "shop",
       .failover_timeout = days(7),
       .checkpoint = true,
       .policy = FrameworkSpec::kServices,
       .changes = {
           {.stack = {.services = {{"db", database(), {.instances = 2}}, web}, .space = "shop"}},
           {.kind = services::Change::Kind::Restart, .subjects = {{"db"}}, .at = minutes(1)}}}};
  return scenario;
}

TEST(DataUnderFaults, StayWithTheirInstances) {
  TrialRequest request{.scenario = shop()};
  for (const FaultKind& kind : fault_kinds()) request.kinds.push_back(kind.kind);
  for (request.scenario.seed = 1; request.scenario.seed <= 40; ++request.scenario.seed) {
    const Trial trial = run_trial(request, {});
    EXPECT_THAT(trial.failures, testing::IsEmpty()) << "seed " << trial.seed;
  }
}

TEST(DataChecker, FindsAnInstanceBesideTheSidecarOfItsPredecessor) {
  const Scenario scenario = shop();
  Census census{1};
  const World world{scenario, census, {}};
  Violations violations{{}};
  DataChecker checker{world.cast()};
  checker.report_to(violations);
  const services::DataVolume volume{
      .id = "shop.db.0", .mark = "shop.db.0/1", .role = "shop", .megabytes = 10};
  const auto executor =
      make_ref(ExecutorInfo{.resources = services::disk_with_volume({}, database(), volume)});
  const TaskInfo first{.name = Text("db.1"), .executor = executor};
  const TaskInfo sidecar{.name = Text("db.1.logs"), .executor = executor};
  const TaskInfo second{.name = Text("db.2"), .executor = executor};
  checker.launched({.task = first}, {});
  checker.launched({.task = sidecar}, {});
  checker.gone({.task = first}, {});
  EXPECT_EQ(violations.found(), 0);
  checker.launched({.task = second}, {});
  EXPECT_THAT(violations.texts(),
              testing::ElementsAre(testing::HasSubstr("db.1 and db.2 both run")));
}

}  // namespace
}  // namespace meseta::data_checker_test
