// Each kind of fault alone changes the run and causes a rare case. After the fault the cluster
// recovers.
#include "model/scenario/fault_kinds.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "backends/sim/check/views.hpp"
#include "engine/base/probe.hpp"

namespace meseta {
namespace {

struct Case {
  Trouble kind;
  const char* probe;
  std::string master = "";     // Whom it hits: such masters,
  std::string framework = "";  // such frameworks, or else all agents.
  bool after_absence = false;  // It begins during a partition of agents that ends at 5:10.
};

constexpr const char* kGivenUp = "master: a task of an unreachable agent returns";
constexpr const char* kMissing = "agent: asked about a task that it never had";
constexpr const char* kHandsOver = "election: a leader without agents hands over";
constexpr const char* kForgotten = "master: a framework is known again by its tasks";

const std::vector<Case> kCases = {
    {Trouble::Lose, kGivenUp},
    {Trouble::Crash, "agent: a task outlives the process that launched it"},
    {Trouble::Restart, kMissing},
    {Trouble::Reboot, kMissing},
    {Trouble::Pause, "master: deposed", "leader"},
    {Trouble::Reformat, "master: an agent is marked unreachable"},
    {Trouble::CutOff, kGivenUp},
    {Trouble::Deaf, kGivenUp},
    {Trouble::Mute, kGivenUp},
    {Trouble::Split, kGivenUp},
    {Trouble::CutFromPeers, kGivenUp},
    {Trouble::CutFromQuorum, "master: deposed", "leader"},
    {Trouble::BreakSessions, "network: all sessions of a node break"},
    {Trouble::BreakLate, "network: sessions break after delivering their messages"},
    {Trouble::LoseMessages, "network: a message is lost"},
    {Trouble::SlowLink, "network: a message is slow"},
    {Trouble::Jitter, "network: a message is delayed at random"},
    {Trouble::Clog, "network: a message waits in a congested link"},
    {.kind = Trouble::RefuseSessions,
     .probe = "network: a session is refused",
     .after_absence = true},
    {Trouble::IgnorePings, kGivenUp},
    {Trouble::FastClock, "clock: the clock of a process is fast or slow"},
    {Trouble::SlowClock, "clock: the clock of a process is fast or slow"},
    {Trouble::ClockLeap, "clock: the clock of a process jumps ahead", "leader"},
    {Trouble::ClockAhead, kMissing},
    {Trouble::ClockBehind, kMissing},
    {Trouble::SlowDisk, "store: a sync is slow"},
    {Trouble::HungDisk, "store: a sync hangs"},
    {Trouble::FailingDisk, "agent: the disk fails"},
    {Trouble::FullDisk, "agent: the disk fails"},
    {Trouble::CrashInWrite, "store: a process ends while it writes"},
    {Trouble::FailLaunches, "launcher: a launch fails"},
    {Trouble::SlowLaunches, "launcher: a launch is slow"},
    {Trouble::HungLaunches, "launcher: a launch hangs"},
    {Trouble::KillTasks, "launcher: many tasks of an agent fail at once"},
    {Trouble::UnseenTasks, "launcher: a report about a task is late"},
    {.kind = Trouble::SlowKills, .probe = "launcher: a kill is slow", .after_absence = true},
    {.kind = Trouble::HungKills, .probe = "launcher: a kill hangs", .after_absence = true},
    {.kind = Trouble::StrayKills,
     .probe = "launcher: a kill hits another task",
     .after_absence = true},
    {Trouble::DeclineAll, "framework: declines all", "", "etl"},
    {Trouble::KeepOffers, "framework: keeps offers", "", "etl"},
    {Trouble::ReuseNames, "framework: reuses the id of a task", "", "etl"},
    {Trouble::Overdraw, "framework: launches tasks larger than the offer", "", "etl"},
    {Trouble::AskForAll, "framework: reconciles in a loop", "", "etl"},
    {Trouble::AskForStrangers, "framework: reconciles tasks that never existed", "", "etl"},
    {Trouble::Burst, "framework: launches many tasks at once", "", "etl"},
    {Trouble::LargeTasks, "framework: launches a large task", "", "etl"},
    {Trouble::ChangeWeight, "operator: changes weights", "", "etl"},
    {Trouble::ChangeQuota, "operator: changes quotas", "", "etl"},
    {Trouble::ChangeRateLimit, "operator: changes rate limits", "", "etl"},
    {Trouble::StrikeFromWhitelist, "operator: changes the whitelist"},
    {Trouble::Deactivate, "operator: deactivates an agent"},
    {Trouble::Drain, "operator: drains an agent"},
    {Trouble::Maintain, "operator: schedules maintenance"},
    {Trouble::TakeDown, "operator: starts maintenance"},
    {Trouble::LoseRegistry, kForgotten, "all"},
    {Trouble::RestoreRegistry, kForgotten, "all"},
    {Trouble::OtherCluster, "master: an agent of another cluster is refused"},
    {Trouble::PreviousRelease, "network: an agent has the previous release"},
    {Trouble::CutFromAgents, kHandsOver, "leader"},
    {Trouble::DeafToAgents, kHandsOver, "leader"},
    {Trouble::MuteToAgents, kHandsOver, "leader"},
    {Trouble::RefuseWrites, "election: a leader that cannot write hands over", "leader"},
    {Trouble::CertificateEnds, "election: a leader without a certificate hands over", "leader"},
    {Trouble::StoreDown, "master: deposed", "all"},
    {Trouble::CompactRegistry, "store: a leader loads a compacted registry", "all"},
    {Trouble::FailChecks, nullptr},  // These tasks have no checks. See service_promises_test.cpp.
    {Trouble::FailCard, nullptr},    // So are the next three.
    {Trouble::FailImages, nullptr},
    {Trouble::TakeRoom, nullptr},
};

FaultSpec fault_of(const Case& one) {
  const FaultKind& kind = fault_kind(one.kind);
  FaultSpec fault{.kind = one.kind,
                  .at = minutes(5),
                  .size = kind.size_max,
                  .framework = one.framework,
                  .master = one.master};
  if (kind.heals != FaultKind::Heals::AtOnce) fault.heal = minutes(3);
  if (one.master.empty() && one.framework.empty()) fault.domain = "z";
  return fault;
}

FrameworkSpec service(const std::string& name, bool checkpoint) {
  FrameworkSpec framework{
      .name = name, .role = name, .failover_timeout = hours(1), .checkpoint = checkpoint};
  framework.service = ServiceLoad{.instances = 8, .task = {.resources = "cpus:1;mem:64"}};
  return framework;
}

// Three masters, four agents, two services and a stream of short tasks.
Scenario cluster() {
  Scenario scenario;
  scenario.name = "kinds";
  scenario.policy.masters = 3;
  scenario.policy.agent_reregister_timeout = minutes(2);
  scenario.cluster = {{.name = "a", .count = 2, .resources = "cpus:16;mem:4096", .domain = "z"},
                      {.name = "b", .count = 2, .resources = "cpus:16;mem:4096", .domain = "z"}};
  FrameworkSpec etl{.name = "etl",
                    .role = "etl",
                    .principal = "etl",
                    .failover_timeout = hours(1),
                    .checkpoint = true};
  etl.batch = BatchLoad{.tasks = 600,
                        .task = {.resources = "cpus:1;mem:64"},
                        .arrivals = {.kind = Arrivals::Kind::Every, .interval = seconds(1)},
                        .duration = Distribution::fixed(seconds(7))};
  scenario.frameworks = {service("web", false), service("db", true), etl};
  scenario.duration = hours(1);
  return scenario;
}

struct Outcome {
  Digest digest;
  std::vector<std::string> probes;
};

Outcome run(const Scenario& scenario) {
  reset_probes();
  Census census(3);
  Views views;
  World world(scenario, census, {.checker = &views});
  world.run();
  EXPECT_EQ(views.disagreement(world), "");
  for (const std::string& violation : world.violations()) ADD_FAILURE() << violation;
  EXPECT_EQ(census.total().running, 16);
  EXPECT_EQ(census.total().pending, 0);
  Outcome done{world.dispatcher().digest(), {}};
  for (const Probe& probe : probes()) {
    if (probe.hit) done.probes.emplace_back(probe.name);
  }
  std::sort(done.probes.begin(), done.probes.end());
  return done;
}

TEST(FaultKindsAlone, EachChangesTheRunLeadsSomewhereRareAndIsSurvived) {
  Scenario scenario = cluster();
  const Outcome peace = run(scenario);
  // Tasks of unreachable agents are killed when the agents reregister.
  const FaultSpec absence{
      .kind = Trouble::CutOff, .at = minutes(3), .heal = seconds(130), .domain = "z"};
  scenario.faults = {absence};
  const Outcome killing = run(scenario);
  for (const Case& one : kCases) {
    if (one.probe == nullptr) continue;
    SCOPED_TRACE(fault_kind(one.kind).name);
    const Outcome& without = one.after_absence ? killing : peace;
    scenario.faults.clear();
    if (one.after_absence) scenario.faults.push_back(absence);
    scenario.faults.push_back(fault_of(one));
    if (one.kind == Trouble::CompactRegistry) {  // Only the next leader notices it.
      scenario.faults.push_back({.kind = Trouble::Restart, .at = minutes(6), .master = "leader"});
    }
    const Outcome found = run(scenario);
    EXPECT_NE(found.digest.hex(), without.digest.hex());
    EXPECT_THAT(found.probes, testing::Contains(one.probe));
    EXPECT_THAT(without.probes, testing::Not(testing::Contains(one.probe)));
  }
}

TEST(FaultKindsAlone, NoneIsLeftOut) {
  ASSERT_EQ(kCases.size(), fault_kinds().size());
  for (std::size_t i = 0; i < kCases.size(); ++i) EXPECT_EQ(kCases[i].kind, fault_kinds()[i].kind);
}

}  // namespace
}  // namespace meseta
