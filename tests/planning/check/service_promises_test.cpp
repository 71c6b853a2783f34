// Services files under the faults that are no deaths. tools/mutants/by_hand.txt has the mistakes
// that break each promise.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>

#include "backends/sim/check/trial.hpp"
#include "model/reader/reader.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "text/file.hpp"

namespace meseta::service_promises_test {
namespace {

using testing::IsEmpty;

const std::string kThreeAgents =
    "cluster: [{name: node, count: 3, resources: 'cpus:2;mem:4096;disk:9000'}]\n";

Scenario scenario_of(const std::string& yaml) {
  DiskFiles files;
  const auto read = parse_scenario(yaml, "s.yaml", {}, files);
  EXPECT_TRUE(read) << read.error().message << "\n" << yaml;
  return read.value_or(Scenario{.duration = seconds(1)});
}

// Returns the longest time in which its first service lacked an instance.
Duration expect_no_violation(const std::string& yaml) {
  const Trial trial =
      run_trial({.scenario = scenario_of("namespace: shop\nduration: 12m\n" + yaml)}, {});
  EXPECT_THAT(trial.failures, IsEmpty());
  return trial.shortfalls.empty() ? Duration{} : trial.shortfalls.front().longest;
}

TEST(ServicePromises, AnInstanceThatIsLostWithTheLeaderIsReplacedAboutAsSoon) {
  const Duration longest = expect_no_violation(kThreeAgents + R"(
services: [{name: web, instances: 3, command: serve}]
policy: {masters: 3}
changes: []
faults: [{at: 1m, kind: lose, master: leader, for: 10m}, {at: 1m, kind: lose, agents: node-0000, for: 10m}]
)");
  EXPECT_GT(longest, seconds(75));
  EXPECT_LT(longest, minutes(2));
}

TEST(ServicePromises, ChecksThatAllFailTakeOneInstanceAtATime) {
  EXPECT_GT(expect_no_violation(kThreeAgents + R"(
services: [{name: web, instances: 4, command: serve, health: {command: "true", interval: 2s}}]
changes: []
faults: [{at: 1m, kind: fail_checks, agents: node, for: 2m}]
)"),
            Duration{});
}

TEST(ServicePromises, ASecondDrainWaitsForAtLeast) {
  EXPECT_GT(expect_no_violation(kThreeAgents + R"(
services: [{name: db, instances: 3, at_least: 2, command: db, data: {path: d, size: 1GB}}]
changes: []
faults: [{at: 1m, kind: drain, agents: node-0000, for: 9m}, {at: 2m, kind: drain, agents: node-0001, for: 9m}]
)"),
            minutes(8));
}

TEST(ServicePromises, ADrainMovesTheUsersOfADatabaseBeforeItStops) {
  EXPECT_EQ(expect_no_violation(kThreeAgents + R"(
services:
  - {name: app, instances: 3, command: serve, uses: [db]}
  - {name: db, command: db, ports: [0], volumes: ["/srv/db:/db"], update: {order: stop_first}, constraints: [hostname == node-0000]}
changes: []
faults: [{at: 1m, kind: drain, agents: node-0000, for: 9m}]
)"),
            Duration{});
}

TEST(ServicePromises, PreemptionLeavesAtLeast) {
  EXPECT_GT(expect_no_violation(kThreeAgents + R"(
services: [{name: web, instances: 3, at_least: 2, command: serve, resources: "cpus:2", priority: -5}]
policy: {preemption: true}
frameworks:
  - {name: urgent, offers: on_demand, batch: {tasks: 3, task: {resources: "cpus:2"}, start: 1m, duration: 1m}}
changes: []
faults: []
)"),
            minutes(2));
}

TEST(ServicePromises, ABoundInstanceKeepsItsPlaceAgainstWaitingWork) {
  EXPECT_LT(expect_no_violation(R"(
cluster: [{name: node, count: 1, resources: "cpus:2;mem:4096;disk:9000"}]
services: [{name: db, command: db, resources: "cpus:1.5", data: {path: d, size: 1GB}}]
frameworks:
  - {name: other, batch: {tasks: 2, task: {resources: "cpus:1"}, start: 30s, duration: 1m}}
changes: [{at: 1m, kind: update, service: db}, {at: 8m, kind: down, service: db}]
faults: []
)"),
            seconds(10));
}

TEST(ServicePromises, ANewInstanceStartsWhenOtherWorkGivesTheRoomBack) {
  const Duration longest = expect_no_violation(kThreeAgents + R"(
services: [{name: web, command: serve}]
changes: [{at: 2m, kind: scale, service: web, instances: 2}]
faults: [{at: 1m, kind: take_room, agents: node, for: 5m}]
)");
  EXPECT_GE(longest, seconds(230));
  EXPECT_LE(longest, seconds(250));
}

TEST(ServicePromises, ACardThatFailsIsPassedOver) {
  for (const char* const policy : {"", "policy: {preemption: true}\n"}) {
    EXPECT_LT(expect_no_violation(policy + std::string(R"(
cluster: [{name: node, count: 1, resources: "cpus:8;mem:4096;gpus:4"}]
services: [{name: model, command: serve, resources: "gpus:1", update: {order: stop_first}}]
jobs: [{name: train, command: train, resources: "gpus:1", schedule: "*/2 * * * *"}]
changes: [{at: 3m, kind: update, service: model}]
faults: [{at: 0s, kind: fail_card, agents: node}]
)")),
              seconds(10));
  }
}

TEST(ServicePromises, AnEmptyVolumeLeavesAnAgentThatCannotRunItsImage) {
  for (const char* const agent : {"node-0000", "node-0001", "node-0002"}) {
    const Trial trial = run_trial({.scenario = scenario_of(kThreeAgents + R"(
namespace: shop
duration: 5m
services: [{name: db, instances: 3, image: postgres, data: {path: d, size: 1GB}}]
changes: []
faults: [{at: 0s, for: 4m, kind: fail_images, agents: )" + agent +
                                                           "}]")},
                                  {});
    EXPECT_THAT(trial.failures, IsEmpty());
    EXPECT_THAT(trial.probes, testing::Contains("launcher: an image fails"));
    EXPECT_THAT(trial.probes, testing::Contains("services: an unused volume is given up"));
    EXPECT_EQ(trial.shortfalls.at(0).total, Duration{});
  }
}

TEST(ServicePromises, AnEmptyVolumeFindsTheFirstAgentThatIsRepaired) {
  for (const char* const agent : {"a", "b"}) {
    EXPECT_LT(expect_no_violation(R"(
cluster: [{name: a, count: 1, resources: "cpus:2;mem:4096;disk:9000"}, {name: b, count: 1, resources: "cpus:2;mem:4096;disk:9000"}]
services: [{name: db, image: postgres, backoff_max: 10s, data: {path: d, size: 1GB}}]
changes: []
faults:
  - {at: 0s, for: 2m, kind: fail_images, agents: a}
  - {at: 0s, for: 2m, kind: fail_images, agents: b}
  - {at: 1m, for: 11m, kind: fail_images, agents: )" +
                                  std::string(agent) + "}"),
              minutes(2));
  }
}

TEST(ServicePromises, AVolumeThatWasUsedStaysOnAnAgentThatFails) {
  EXPECT_GT(expect_no_violation(kThreeAgents + R"(
services: [{name: db, image: postgres, data: {path: d, size: 1GB}}]
changes: []
faults: [{at: 1m, kind: fail_images, agents: node, for: 3m}, {at: 61s, kind: reboot, agents: node}]
)"),
            minutes(2));
}

TEST(ServicePromises, ANewVolumeStaysIfItsInstanceStartsUnheard) {
  expect_no_violation(kThreeAgents + R"(
services: [{name: db, image: postgres, data: {path: d, size: 1GB}, update: {timeout: 30s}}]
changes: []
faults: [{at: 0s, kind: unseen_tasks, agents: node, for: 2m}]
)");
}

TEST(ServicePromises, AnEmptyVolumeIsUsedIfItMayNotBeDestroyed) {
  EXPECT_LT(expect_no_violation(kThreeAgents + R"(
policy: {acls: {destroy_volumes: [{principals: {type: ANY}, creator_principals: {type: NONE}}]}}
services: [{name: db, image: postgres, data: {path: d, size: 1GB}}]
changes: []
faults: [{at: 0s, kind: fail_images, agents: node, for: 5s}]
)"),
            minutes(1));
}

TEST(ServicePromises, NoTwoInstancesWriteToAFolder) {
  EXPECT_GT(expect_no_violation(kThreeAgents + R"(
services: [{name: db, command: db, volumes: ["/srv/db:/db"], stop_grace: 1m, update: {order: stop_first}}]
changes: [{at: 1m, kind: update, service: db}]
faults: [{at: 30s, kind: slow_kills, agents: node, for: 2m, size: 20s}]
)"),
            Duration{});
}

TEST(ServicePromises, ARunWaitsForItsAgent) {
  expect_no_violation(kThreeAgents + R"(
jobs: [{name: backup, command: save, simulate: {after: 2m}}]
changes: []
faults: [{at: 30s, kind: cut_off, agents: node, for: 3m}]
)");
}

TEST(ServicePromises, EachTimeOfAScheduleIsAccountedFor) {
  expect_no_violation(kThreeAgents + R"(
jobs: [{name: backup, command: save, schedule: "* * * * *", simulate: {after: 90s}}]
changes: []
faults: [{at: 5m, kind: crash, framework: shop, for: 4m}]
)");
}

TEST(ServicePromises, ARestoredNamespaceIsHeld) {
  expect_no_violation(kThreeAgents + R"(
services: [{name: web, instances: 2, command: serve}]
changes: [{at: 3m, kind: update, service: web}]
faults: [{at: 4m, kind: restore_registry, master: leader, size: 2m}]
)");
}

// A valid file that mixes the keys which decide when instances start and stop.
class RandomFile {
 public:
  explicit RandomFile(std::uint32_t seed) : random_(seed) {}

  std::string text() {
    std::string file = sometimes(80, "namespace: shop\n");
    file += sometimes(30, "policy: {preemption: true}\n");
    file += "services:\n";
    const std::uint32_t count = 1 + below(4);
    for (std::uint32_t i = 0; i < count; ++i) file += "  - {" + service(i) + "}\n";
    file += "jobs: [{name: j, command: x, schedule: '*/3 * * * *', depends_on: [s0], retries: " +
            std::to_string(below(3));
    file += ", simulate: {after: " + std::to_string(1 + below(150)) + "s}}]\n";
    return file + "changes: [" + changes_ + "]\nduration: 10m\n" +
           "cluster: [{name: node, count: 4, resources: 'cpus:8;mem:8192;disk:200000" + gpus_ +
           "'}]\n";
  }

 private:
  enum Kind : std::uint8_t { Plain, StopsFirst, Folder, Data, Everywhere, Kinds };

  std::uint32_t below(std::uint32_t end) { return static_cast<std::uint32_t>(random_() % end); }
  std::string sometimes(std::uint32_t percent, const std::string& text) {
    return below(100) < percent ? text : "";
  }

  std::string service(std::uint32_t number) {
    const std::uint32_t kind = below(Kinds);
    const std::uint32_t instances = 1 + below(4);
    const std::string name = "s" + std::to_string(number);
    std::string keys = "name: " + name + ", image: app, role: r, instances: ";
    keys += kind == Everywhere ? "all" : std::to_string(instances);
    if (kind == Data) keys += ", data: {path: d, size: 1GB}";
    if (kind == Folder) keys += ", volumes: ['/srv/x:/x']";
    if (kind != Everywhere) {
      keys += ", at_least: " + std::to_string(below(kind == Plain ? instances + 1 : instances));
      keys += sometimes(20, ", spread: hostname");
    }
    keys += sometimes(60, ", ports: [0], health: {tcp: true, interval: 20s}");
    keys += sometimes(20, ", sidecars: [{name: side, command: x, restart: true}]");
    keys += gpus_.empty() ? "" : sometimes(number == 0 ? 100 : 50, ", resources: 'gpus:1'");
    keys += sometimes(15, ", before: [{name: step, command: x}]");
    if (number > 0) keys += sometimes(40, ", depends_on: [s" + std::to_string(number - 1) + "]");
    keys += ", update: {at_once: " + std::to_string(1 + below(2));
    if (kind == StopsFirst || kind == Folder) keys += ", order: stop_first";
    keys += sometimes(20, ", unavailable: 1");
    keys += sometimes(20, ", on_failure: rollback");
    for (std::uint32_t left = below(3); left > 0; --left) {
      changes_ += "{service: " + name + ", at: " + std::to_string(30 + below(370)) + "s, kind: ";
      changes_ += kind == Everywhere || below(3) > 0 ? "update}, " : "scale, instances: 5}, ";
    }
    return keys + "}";
  }

  std::mt19937 random_;
  std::string gpus_ = sometimes(25, ";gpus:8");
  std::string changes_;
};

TEST(ServicePromises, HoldForRandomFilesUnderAllFaults) {
  for (std::uint32_t seed = 1; seed <= 100; ++seed) {
    const std::string file = RandomFile(seed).text();
    TrialRequest request{.scenario = scenario_of(file)};
    request.scenario.seed = seed;
    for (const FaultKind& kind : fault_kinds()) request.kinds.push_back(kind.kind);
    EXPECT_THAT(run_trial(request, {}).failures, IsEmpty()) << "seed " << seed << "\n" << file;
  }
}

}  // namespace
}  // namespace meseta::service_promises_test
