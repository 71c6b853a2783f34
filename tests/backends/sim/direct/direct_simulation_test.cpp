// The direct simulation, beside the full detail. tests/clients/detail_test.py compares whole runs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <cstdlib>
#include <memory>
#include <span>
#include <tuple>
#include <utility>

#include "backends/sim/world.hpp"

namespace meseta::direct_simulation_test {
namespace {

using Detail = Scenario::Detail;

class Latencies final : public Census {
 public:
  using Census::Census;
  Duration latest;

 private:
  void on_start(std::uint32_t, Duration latency) override { latest = latency; }
};

struct Simulated {
  Simulated(Scenario given, Detail detail, Observer* observer = nullptr)
      : scenario(std::move(given)), census(framework_count(scenario)) {
    scenario.detail = detail;
    world = std::make_unique<World>(scenario, census,
                                    World::Options{.assembled = true, .observer = observer});
    world->assemble();
  }
  Simulated& until(Duration time) {
    world->run_until(world->start() + time);
    return *this;
  }
  Simulated& to_end() {
    world->run();
    EXPECT_THAT(world->violations(), ::testing::IsEmpty());
    return *this;
  }
  [[nodiscard]] auto counts() const {
    const Census::Counts& all = census.total();
    return std::tuple(all.submitted, all.running, all.finished, all.killed, all.lost, all.error);
  }
  [[nodiscard]] Duration busy() const {
    Duration all;
    for (const Duration one : world->master_load().busy) all = all + one;
    return all;
  }

  Scenario scenario;
  Latencies census;
  std::unique_ptr<World> world;
};

Scenario batch_on(std::uint32_t agents, std::uint32_t tasks, Duration runs) {
  Scenario scenario;
  scenario.name = "s";
  scenario.cluster = {
      {.name = "a", .count = agents, .resources = "cpus:4;mem:4096", .domain = "z/a"}};
  scenario.frameworks = {{.name = "f",
                          .batch = BatchLoad{.tasks = tasks,
                                             .task = {.resources = "cpus:1;mem:64"},
                                             .duration = Distribution::fixed(runs)}}};
  return scenario;
}

void expect_near(Duration value, Duration expected, Duration error) {
  EXPECT_LE(std::abs((value - expected).ns), error.ns) << value.ns << " and " << expected.ns;
}

TEST(DirectSimulation, TheMasterKeepsNoRecordOfAnUndisturbedTask) {
  Simulated run(batch_on(10, 100, minutes(1)), Detail::Placement);
  EXPECT_EQ(run.until(seconds(30)).world->usage().running(), 40);
  EXPECT_EQ(run.world->leader()->tasks(), 0);
  EXPECT_EQ(run.to_end().census.total().finished, 100);
}

TEST(DirectSimulation, ARoundTripTakesAsLongAsInFullDetail) {
  Scenario scenario = batch_on(1, 400, seconds(1));
  scenario.network.latency = Distribution::fixed(milliseconds(100));
  scenario.policy.allocation_batch = Duration{};
  Simulated full(scenario, Detail::Full);
  Simulated direct(scenario, Detail::Placement);
  // Each of the 100 rounds has four latencies.
  EXPECT_GT(full.to_end().census.latest, seconds(139));
  expect_near(direct.to_end().census.latest, full.census.latest, milliseconds(300));
}

TEST(DirectSimulation, SoDoTheFirstLaunchAndTheEndOfAVeryShortTask) {
  for (const std::uint32_t tasks : {4, 400}) {
    Scenario scenario = batch_on(1, tasks, {});
    scenario.network.latency = Distribution::fixed(milliseconds(100));
    const Duration full = Simulated(scenario, Detail::Full).to_end().census.latest;
    const Duration direct = Simulated(scenario, Detail::Placement).to_end().census.latest;
    expect_near(direct, full, full / 50);
  }
}

TEST(DirectSimulation, AnIdleYearHasNoEventsButCostsTheMasterItsReconciliations) {
  Scenario scenario = batch_on(10, 40, days(1000));
  scenario.costs.master = {{.type = Reconcile::kName, .base = microseconds(7)},
                           {.type = UpdateForward::kName, .base = microseconds(1)}};
  scenario.duration = days(365) + minutes(1);
  Simulated run(scenario, Detail::Placement);
  const std::uint64_t events = run.until(minutes(1)).world->dispatcher().events();
  const Duration busy = run.busy();
  EXPECT_EQ(run.to_end().world->dispatcher().events(), events);
  EXPECT_EQ(run.busy() - busy, microseconds(7 + 40) * (365 * 96));
}

TEST(DirectSimulation, TheMasterIsAsBusyAsInFullDetail) {
  for (const bool preempts : {false, true}) {
    Scenario scenario = batch_on(10, 1000, minutes(1));
    scenario.policy.preemption.enabled = preempts;
    scenario.frameworks[0].polls_every = seconds(7);
    for (const char* const type :
         {RunTask::kName, Update::kName, Ack::kName, UpdateForward::kName}) {
      scenario.costs.master.push_back({.type = type, .base = microseconds(20)});
    }
    const Duration full = Simulated(scenario, Detail::Full).to_end().busy();
    const Duration direct = Simulated(scenario, Detail::Placement).to_end().busy();
    expect_near(direct, full, full / 100);
  }
}

// The tasks end while their agent is away, before and after the master gives it up.
TEST(DirectSimulation, TheTasksOfALostAgentAreLostOnce) {
  for (const Duration away : {seconds(5), minutes(10)}) {
    Scenario scenario = batch_on(10, 100, minutes(1));
    scenario.faults = {{.at = seconds(30), .heal = away, .domain = "z/a"}};
    Simulated direct(scenario, Detail::Placement);
    EXPECT_EQ(direct.to_end().counts(), Simulated(scenario, Detail::Full).to_end().counts());
    EXPECT_EQ(direct.census.total().lost, 40);
    EXPECT_EQ(direct.world->leader()->tasks(), 0);
  }
}

TEST(DirectSimulation, ATaskWithoutARecordCanBeKilled) {
  Scenario scenario = batch_on(1, 0, {});
  scenario.cluster.push_back(
      {.name = "b", .count = 1, .resources = "cpus:4;mem:4096", .domain = "z/b"});
  scenario.allotments = false;
  scenario.traces.emplace_back().jobs.push_back(
      {.name = "j", .tasks = 8, .cpus_milli = 1000, .duration = hours(1)});
  scenario.frameworks.push_back(
      {.name = "hpc", .trace = TraceLoad{.jobs = {0}, .start = TraceLoad::Start::Easy}});
  scenario.faults = {{.at = minutes(5), .heal = minutes(10), .domain = "z/b"}};
  Simulated direct(scenario, Detail::Placement);
  EXPECT_EQ(direct.to_end().counts(), Simulated(scenario, Detail::Full).to_end().counts());
  EXPECT_EQ(direct.census.total().killed, 4);
}

TEST(DirectSimulation, WhatTheMasterWouldRefuseIsRefused) {
  Scenario scenario = batch_on(1, 4, minutes(1));
  scenario.policy.acls.list = {
      {Action::RunTasks, {Entity::Type::Any, {}}, {Entity::Type::None, {}}}};
  EXPECT_EQ(Simulated(scenario, Detail::Placement).to_end().census.total().error, 4);
}

TEST(DirectSimulation, AnObserverSeesEachEventAndChangesNone) {
  struct Counter final : Observer {
    void handled(const Handled& what, std::span<const Want>) override {
      EXPECT_EQ(what.number, ++events);
    }
    std::uint64_t events = 0;
  } counter;
  const Scenario scenario = batch_on(10, 100, minutes(1));
  Simulated seen(scenario, Detail::Placement, &counter);
  Simulated unseen(scenario, Detail::Placement);
  EXPECT_EQ(seen.to_end().world->dispatcher().digest(),
            unseen.to_end().world->dispatcher().digest());
  EXPECT_EQ(counter.events, seen.world->dispatcher().events());
}

}  // namespace
}  // namespace meseta::direct_simulation_test
