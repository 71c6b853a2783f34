// The rules are shown mistakes of the policy, see tools/mutants/by_hand.txt.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "backends/sim/check/trial.hpp"
#include "backends/sim/world.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "services/status.hpp"

namespace meseta::sim_transfers_test {
namespace {

using Kind = services::Change::Kind;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

services::Change up(std::uint32_t megabytes, Duration at = {}) {
  const services::TaskSpec task{
      .resources = "cpus:1", .role = "shop", .data = {"files", megabytes}};
  return {.stack = {.services = {{"db", task}}, .space = "shop"}, .at = at};
}

services::Change move(Duration at) {
  return {.kind = Kind::MoveData, .subjects = {{"db"}}, .at = at};
}

Scenario shop(std::vector<services::Change> changes, std::uint32_t agents = 2) {
  Scenario scenario{.name = "shop", .duration = minutes(8)};
  scenario.cluster = {{.name = "a", .count = agents, .resources = "cpus:4;mem:1024;disk:1000"}};
  scenario.frameworks = {{.name = "shop",
                          .failover_timeout = days(7),
                          .checkpoint = true,
                          .policy = FrameworkSpec::kServices,
                          .changes = std::move(changes)}};
  return scenario;
}

services::ServiceStatus end_of(const Scenario& scenario) {
  Census census{1};
  World world{scenario, census, {}};
  world.run();
  const services::State& state = *world.cast().services();
  return services::status_of(state, *state.find("db"));
}

std::vector<std::string> volumes_in(const services::ServiceStatus& status) {
  std::vector<std::string> all;
  all.reserve(status.volumes.size());
  for (const auto& one : status.volumes)
    all.push_back(one.state + " " + std::to_string(one.megabytes));
  return all;
}

TEST(DataOfServices, GrowInPlaceAndMoveWithOrWithoutPreemption) {
  for (const bool preempts : {false, true}) {
    Scenario scenario = shop({up(100), up(300, minutes(1)), move(minutes(2))});
    scenario.policy.preemption.enabled = preempts;
    const services::ServiceStatus db = end_of(scenario);
    ASSERT_THAT(volumes_in(db), ElementsAre("used 300", "old 300"))
        << db.detail << db.transfer_failure;
    EXPECT_NE(db.volumes[0].hostname, db.volumes[1].hostname);
    EXPECT_EQ(db.instances.at(0).hostname, db.volumes[0].hostname);
  }
}

TEST(DataOfServices, AreUsedAsTheyAreIfTheyCanNeitherGrowNorMove) {
  const services::ServiceStatus db =
      end_of(shop({up(100), up(2'000, minutes(1)), move(minutes(2))}, 1));
  EXPECT_THAT(volumes_in(db), ElementsAre("used 100"));
  EXPECT_EQ(db.healthy, 1);
  EXPECT_THAT(db.detail, HasSubstr("volume 0 has not grown"));
  EXPECT_THAT(db.transfer_failure, HasSubstr("no capacity for a copy"));
}

TEST(DataOfServices, GrowMoveAndLoseTheirOldCopiesUnderAllFaults) {
  const services::Change tidy{
      .kind = Kind::DeleteData, .subjects = {{.name = "db", .old = true}}, .at = minutes(4)};
  TrialRequest request{.scenario = shop({up(100), move(minutes(1)), up(200, minutes(2)),
                                         move(minutes(3)), tidy, move(minutes(5))},
                                        3)};
  for (const FaultKind& kind : fault_kinds()) request.kinds.push_back(kind.kind);
  for (request.scenario.seed = 1; request.scenario.seed <= 60; ++request.scenario.seed) {
    const Trial trial = run_trial(request, {});
    EXPECT_THAT(trial.failures, ::testing::IsEmpty()) << "seed " << trial.seed;
  }
}

}  // namespace
}  // namespace meseta::sim_transfers_test
