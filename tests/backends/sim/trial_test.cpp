#include "backends/sim/check/trial.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "model/scenario/fault_kinds.hpp"

namespace meseta {
namespace {

// A scenario with every kind of fault, and frameworks that start and end.
TrialRequest eventful(std::uint64_t seed) {
  TrialRequest request;
  for (const FaultKind& about : fault_kinds()) request.kinds.push_back(about.kind);
  Scenario& scenario = request.scenario;
  scenario.name = "s";
  scenario.seed = seed;
  scenario.duration = minutes(1);
  scenario.policy.masters = 3;
  scenario.cluster = {{.name = "rack", .count = 3, .resources = "cpus:4;mem:4096"}};
  scenario.frameworks = {
      {.name = "f",
       .service = ServiceLoad{.instances = 3, .task = {.resources = "cpus:1;mem:64"}}}};
  return request;
}

TEST(Trial, ComesToTheSameDigestWhereNobodyChecks) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    TrialRequest request = eventful(seed);
    const Trial watched = run_trial(request, {});
    request.known = watched.simulated;
    const Trial repeated = run_trial(request, {});

    EXPECT_GT(watched.events, 50) << seed;
    EXPECT_EQ(repeated.events, watched.events) << seed;
    EXPECT_EQ(repeated.digest, watched.digest) << seed;
    EXPECT_EQ(repeated.simulated, watched.simulated) << seed;
  }
}

TEST(Trial, ComesToAnotherDigestIfItEndsEarlier) {
  TrialRequest request = eventful(1);
  const Trial watched = run_trial(request, {});
  request.known = seconds(30);
  EXPECT_NE(run_trial(request, {}).digest, watched.digest);
}

// One agent runs the tasks one after the other, and each takes ten minutes.
Trial trial_of_queue(std::uint32_t tasks) {
  Scenario scenario{.name = "s"};
  scenario.duration = hours(1);
  scenario.cluster = {{.name = "a", .count = 1, .resources = "cpus:1;mem:4096"}};
  scenario.frameworks = {{.name = "f",
                          .batch = BatchLoad{.tasks = tasks,
                                             .task = {.resources = "cpus:1;mem:64"},
                                             .duration = Distribution::fixed(minutes(10))}}};
  return run_trial({.scenario = scenario}, {});
}

TEST(Trial, WaitsForAQueueThatMoves) {
  const Trial trial = trial_of_queue(24);
  EXPECT_EQ(trial.failures, std::vector<std::string>{});
  EXPECT_GT(trial.simulated, minutes(230));
}

TEST(Trial, FailsIfAQueueOutlastsItsTimeToCatchUp) {
  const Trial trial = trial_of_queue(100);
  ASSERT_EQ(trial.failures.size(), 1);
  EXPECT_NE(trial.failures[0].find("tasks are waiting for free capacity"), std::string::npos);
  EXPECT_LT(trial.simulated, hours(6));
}

}  // namespace
}  // namespace meseta
