// tools/mutants/by_hand.txt has the mistakes of the policy that break these rules.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "backends/sim/check/trial.hpp"
#include "backends/sim/world.hpp"
#include "services/status.hpp"

namespace meseta::availability_checker_test {
namespace {

// Each launch on the agents of the class `bad` fails.
Scenario with_bad_agents(std::uint32_t bad, std::uint32_t good, const services::ServiceSpec& spec) {
  Scenario scenario{.name = "availability", .duration = minutes(12)};
  scenario.cluster = {{.name = "bad", .count = bad, .resources = "cpus:16;mem:1024"},
                      {.name = "good", .count = good, .resources = "cpus:16;mem:1024"}};
  scenario.frameworks = {{.name = services::kFrameworkName,
                          .failover_timeout = hours(1),
                          .checkpoint = true,
                          .policy = FrameworkSpec::kServices,
                          .changes = {{.stack = {.services = {spec}}}}}};
  scenario.faults = {{.kind = FaultSpec::Kind::FailLaunches,
                      .heal = minutes(12),
                      .size = 1'000'000,
                      .agents = "bad"}};
  return scenario;
}

services::ServiceSpec web(std::uint32_t instances) {
  services::ServiceSpec spec{"web", {.resources = "cpus:1"}, {.instances = instances}};
  spec.task.health = {CheckKind::Command, "true", 0, seconds(5), seconds(5), seconds(10), 3};
  return spec;
}

std::vector<std::string> failures_of(const Scenario& scenario) {
  return run_trial({.scenario = scenario}, {}).failures;
}

TEST(FailingAgents, KeepNoServiceBelowItsCount) {
  for (const bool preemption : {false, true}) {
    for (const char* const spread : {"", "hostname"}) {
      services::ServiceSpec spec = web(6);
      spec.task.spread = spread;
      Scenario scenario = with_bad_agents(4, 2, spec);
      scenario.policy.preemption.enabled = preemption;
      EXPECT_THAT(failures_of(scenario), testing::IsEmpty()) << preemption << spread;
    }
  }
}

TEST(FailingAgents, FailNoUpdateAndNoJob) {
  Scenario scenario = with_bad_agents(2, 1, web(1));
  std::vector<services::Change>& changes = scenario.frameworks.front().changes;
  changes.front().stack.services.push_back({"job", {.resources = "cpus:1"}, {.job = true}});
  // By then the suspicions of the first launches have ended.
  changes.push_back(
      {.kind = services::Change::Kind::Restart, .subjects = {{"web"}, {"job"}}, .at = minutes(7)});
  EXPECT_THAT(failures_of(scenario), testing::IsEmpty());
}

Duration time_until_ready(const Scenario& scenario) {
  Census census{1};
  World world{scenario, census, {}};
  const auto is_ready = [&] {
    const services::State* const state = world.cast().services();
    const services::Service* const service = state == nullptr ? nullptr : state->find("web");
    return service != nullptr && services::status_of(*state, *service).state == "ready";
  };
  for (Time until = world.now(); !is_ready() && !world.over(); until = until + milliseconds(100)) {
    world.run_until(until);
  }
  return world.now() - world.start();
}

TEST(FailingAgents, OneInTenDoesNotDoubleTheTimeOfAThousandInstances) {
  Scenario scenario = with_bad_agents(10, 90, web(1000));
  const Duration with_faults = time_until_ready(scenario);
  scenario.faults.clear();
  EXPECT_LE(with_faults, time_until_ready(scenario) * 2);
}

}  // namespace
}  // namespace meseta::availability_checker_test
