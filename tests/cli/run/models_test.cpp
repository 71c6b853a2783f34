// The figures of a run, compared with models that know nothing of the simulator.
#include <gtest/gtest.h>

#include <cmath>
#include <string>

#include "planning/run/simulation.hpp"

namespace meseta::cli {
namespace {

Summary summary_of(const Scenario& scenario) {
  planning::Progress progress(false, 80);
  planning::Simulation simulation(scenario, {}, progress);
  simulation.run();
  return simulation.outcome().summary;
}

// One agent with `servers` CPUs. Tasks of one CPU arrive at random, and run for 100 s on average.
Scenario queue(std::uint32_t servers, Duration between_arrivals, std::uint32_t tasks) {
  Scenario scenario;
  scenario.name = "queue";
  scenario.cluster = {
      {.name = "a", .count = 1, .resources = "cpus:" + std::to_string(servers) + ";mem:1000000"}};
  FrameworkSpec framework{.name = "f"};
  framework.batch =
      BatchLoad{.tasks = tasks,
                .task = {.resources = "cpus:1;mem:1"},
                .arrivals = {Arrivals::Kind::Poisson, between_arrivals},
                .duration = {.kind = Distribution::Kind::Exponential, .center = seconds(100)}};
  scenario.frameworks = {framework};
  return scenario;
}

// Mean waiting time of M/M/c (Erlang C), in units of the mean service time.
double erlang_wait(int servers, double load) {
  double term = 1;
  double sum = 1;
  for (int k = 1; k < servers; ++k) sum += term *= load / k;
  const double all_busy = term * load / servers / (1 - load / servers);
  return all_busy / (sum + all_busy) / (servers - load);
}

TEST(Models, TasksWaitAsLongAsInAQueueWithSeveralServers) {
  EXPECT_NEAR(erlang_wait(1, 0.5), 1, 1e-9);  // M/M/1: load / (1 - load).
  for (const auto& [servers, load] : {std::pair{1U, 0.5}, std::pair{10U, 8.0}}) {
    const auto between = Duration{std::llround(100e9 / load)};
    const Summary summary = summary_of(queue(servers, between, 100'000));
    const double expected = 100 * erlang_wait(static_cast<int>(servers), load);
    const double mean = static_cast<double>(summary.waiting.mean.ns) / 1e9;
    EXPECT_NEAR(mean, expected, expected * 0.06) << servers;
    const double used = static_cast<double>(summary.utilization.cpus.millionths) / 1e6;
    EXPECT_NEAR(used, load / servers, 0.01) << servers;
  }
}

TEST(Models, TheUseOfTheClusterIsWorkDividedByCapacity) {
  Scenario scenario = queue(8, {}, 1'000);
  scenario.duration = hours(2);
  scenario.frameworks[0].batch->arrivals = {};
  scenario.frameworks[0].batch->duration = Distribution::fixed(seconds(36));
  const Summary summary = summary_of(scenario);
  EXPECT_EQ(summary.tasks.finished, 1'000U);
  EXPECT_EQ(summary.utilization.cpus.millionths, 1'000'000LL * 1'000 * 36 / (8 * 7200));
}

// More work than the cluster can do: what is not placed must count.
TEST(Models, EachTaskIsInOneCountAndHasOneWaitingTime) {
  Scenario scenario = queue(4, seconds(10), 1'000);
  scenario.duration = hours(1);
  const Summary summary = summary_of(scenario);
  const TaskCounts& tasks = summary.tasks;
  EXPECT_GT(tasks.pending, 100U);
  EXPECT_EQ(tasks.submitted, tasks.pending + tasks.withdrawn + tasks.active + tasks.finished +
                                 tasks.failed + tasks.killed + tasks.lost + tasks.error);
  EXPECT_EQ(summary.waiting.count, tasks.submitted);
  EXPECT_EQ(summary.launch_latency.count, tasks.submitted);
  EXPECT_GT(summary.waiting.p99, minutes(30));
}

TEST(Models, ARemovedFrameworkIsNamedWhetherItComesBackOrNot) {
  Scenario scenario;
  scenario.name = "removed";
  scenario.duration = minutes(5);
  scenario.cluster = {{.name = "a", .count = 5, .resources = "cpus:10;mem:40960"}};
  for (const char* name : {"back", "down", "well"}) {
    FrameworkSpec one{.name = name};
    one.service = ServiceLoad{.instances = 5, .task = {.resources = "cpus:1;mem:1024"}};
    scenario.frameworks.push_back(one);
  }
  scenario.faults = {
      {.kind = FaultSpec::Kind::Crash, .at = minutes(1), .heal = seconds(10), .framework = "back"},
      {.kind = FaultSpec::Kind::Crash, .at = minutes(1), .framework = "down"}};
  const Summary summary = summary_of(scenario);
  for (int i = 0; i < 2; ++i) {
    EXPECT_EQ(summary.frameworks_detail[i].removed,
              "it was disconnected for longer than its failover_timeout");
  }
  EXPECT_EQ(summary.frameworks_detail[2].removed, "");
}

TEST(Models, ALostRackIsMissedUntilItsInstancesRunElsewhere) {
  Scenario scenario;
  scenario.name = "lost";
  scenario.duration = minutes(10);
  scenario.cluster = {{.name = "a", .count = 5, .resources = "cpus:10;mem:40960", .domain = "d/a"},
                      {.name = "b", .count = 5, .resources = "cpus:10;mem:40960", .domain = "d/b"}};
  FrameworkSpec web{.name = "web"};
  web.service = ServiceLoad{.instances = 50, .task = {.resources = "cpus:1;mem:1024"}};
  scenario.frameworks = {web};
  scenario.faults = {{.at = minutes(1), .domain = "d/a"}};
  const Summary summary = summary_of(scenario);

  // Agents are marked unreachable 75 s after the first missed ping, and pings are 15 s apart.
  EXPECT_GE(summary.outage.longest, seconds(75));
  EXPECT_LE(summary.outage.longest, seconds(91));
  EXPECT_EQ(summary.outage.recovery, summary.outage.longest);
  const std::int64_t lost = static_cast<std::int64_t>(summary.tasks.lost);
  EXPECT_GT(lost, 0);
  EXPECT_GE(summary.outage.seconds_milli, lost * 75'000);
  EXPECT_LE(summary.outage.seconds_milli, lost * 91'000 + 50 * 1'000);
  EXPECT_EQ(summary.frameworks_detail[0].outage, summary.outage);
}

}  // namespace
}  // namespace meseta::cli
