#include "services/reconcile/suspicion.hpp"

#include "engine/scheduler/driver.hpp"
#include "services/job_runs.hpp"
#include "services/policy.hpp"
#include "services/rollout.hpp"
#include "services/status.hpp"
#include "tests/builders/subscription.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services::suspicion_test {
namespace {

// A service with one instance on agent 9, and an update to version 2 that has just begun.
class Suspicion : public testing::Test {
 protected:
  Suspicion() {
    ready_service(state_, spec_of("web", 1)).instances.front().agent = agent(9);
    bring_up(state_, {spec_of("web", 1, "two")});
    web().stage = Service::Stage::Rolling;
  }
  Service& web() { return *state_.find("web"); }
  static AgentId agent(std::uint32_t number) { return {1, number}; }

  Text launch(std::uint32_t on) {
    web().instances.push_back({.task = task_name("web", ++launches_),
                               .version = web().target.number,
                               .agent = agent(on),
                               .hostname = "node-" + std::to_string(on)});
    return web().instances.back().task;
  }
  void start(const Text& task) {
    web().find(task)->phase = Instance::Phase::Running;
    note_start(web(), *web().find(task));
    wait({});
  }
  void fail(const Text& task) {
    const Instance ended = *web().find(task);
    std::erase_if(web().instances, [&](const Instance& one) { return one.task == task; });
    note_failed_launch(web(), ended, "no space", now_);
    wait({});
  }
  void wait(Duration span) {
    now_ = now_ + span;
    static_cast<void>(update_suspects(web(), now_));
  }
  std::string detail() { return status_of(state_, web()).detail; }

  State state_;
  Time now_;
  std::uint64_t launches_ = 1;
};

TEST_F(Suspicion, ACrashLoopOnOneAgentDelaysNoOtherAgentOfAServiceOnAllAgents) {
  web().terms.everywhere = true;
  web().terms.update.failures_max = 100;
  const auto crash = [&](std::uint32_t on) {
    note_failed_program(web(), {.version = 2, .agent = agent(on)}, now_);
    note_failure(web(), 2, "exited with status 1", now_);
  };
  for (int i = 0; i < 5; ++i) {
    now_ = std::max(now_, retry_time(web(), agent(1)));
    crash(1);
  }
  EXPECT_EQ(retry_time(web(), agent(1)), now_ + seconds(16));
  EXPECT_LE(retry_time(web(), agent(2)), now_);
  crash(2);
  EXPECT_EQ(retry_time(web(), agent(2)), now_ + seconds(1));
  EXPECT_EQ(update_suspects(web(), now_), now_ + seconds(1));
}

TEST_F(Suspicion, AFailedLaunchIsTheAgentsOnceTheVersionStartsElsewhere) {
  fail(launch(1));
  fail(launch(2));
  start(launch(3));
  EXPECT_EQ(web().failures, 0);
  EXPECT_LE(web().backoff.until(), now_);
  EXPECT_EQ(detail(), "0 of 1 replaced; avoids node-2 and 1 more: no space");
  EXPECT_EQ(failing_agents(state_), (std::set{agent(1), agent(2)}));
}

TEST_F(Suspicion, OnThreeAgentsItIsTheVersions) {
  for (const std::uint32_t on : {1U, 2U, 3U}) fail(launch(on));
  EXPECT_EQ(web().stage, Service::Stage::Stopped);
  EXPECT_EQ(detail(), "no space");
  EXPECT_TRUE(failing_agents(state_).empty());
  EXPECT_EQ(suspect_of(web(), agent(1)), nullptr);  // The stable version is launched now.
}

TEST_F(Suspicion, OnTheOnlyAgentWithRoomItIsTheVersions) {
  fail(launch(1));
  EXPECT_EQ(web().failures, 0);
  fail(launch(1));
  EXPECT_EQ(web().failures, 2);
  EXPECT_GT(web().backoff.until(), now_);
  fail(launch(1));
  EXPECT_EQ(web().stage, Service::Stage::Stopped);
}

TEST_F(Suspicion, LaunchesThatWereMadeTogetherAreOneTry) {
  const Text first = launch(1);
  const Text second = launch(1);
  fail(first);
  fail(second);
  EXPECT_EQ(web().failures, 0);
  EXPECT_EQ(suspect_of(web(), agent(1))->failures, 1);
}

TEST_F(Suspicion, TheBlameWaitsForLaunchesThatAreUnderWay) {
  const Text slow = launch(4);
  for (const std::uint32_t on : {1U, 2U, 3U}) fail(launch(on));
  EXPECT_TRUE(awaits_starts(web()));
  start(slow);
  EXPECT_FALSE(awaits_starts(web()));
  EXPECT_EQ(web().failures, 0);
}

TEST_F(Suspicion, ASuspectIsTriedAgainAfterTheBackoffAndAvoidedForLonger) {
  start(launch(2));
  fail(launch(1));
  wait(kFirstSuspicion);
  EXPECT_EQ(suspect_of(web(), agent(1)), nullptr);
  fail(launch(1));
  wait(kFirstSuspicion);
  ASSERT_NE(suspect_of(web(), agent(1)), nullptr);
  fail(launch(1));
  EXPECT_GT(web().backoff.until(), now_);
  EXPECT_EQ(web().failures, 0);
  start(launch(1));
  EXPECT_EQ(suspicion_text(web()), "");
}

TEST_F(Suspicion, ALaunchThatHangsIsAFailedLaunch) {
  launch(1);
  static_cast<void>(advance_rollout(web(), Publication::Current, now_));
  static_cast<void>(advance_rollout(web(), Publication::Current, now_ + minutes(10)));
  EXPECT_EQ(web().failures, 0);
  EXPECT_EQ(suspicion_text(web()), "avoids node-1: not healthy within 10m");
}

TEST_F(Suspicion, AnInstanceWithASlotCountsUnlessItsVersionRunsElsewhere) {
  web().terms.everywhere = true;
  fail(launch(1));
  EXPECT_EQ(web().failures, 1);
  start(launch(2));
  fail(launch(1));
  EXPECT_EQ(web().failures, 1);
  EXPECT_EQ(suspicion_text(web()), "cannot start on node-1: no space");
}

TEST_F(Suspicion, ASecondFailureOnAnAgentCountsAlsoAfterItsSuspicion) {
  fail(launch(1));
  const Text slow = launch(1);
  wait(days(1));
  fail(slow);
  EXPECT_EQ(web().failures, 2);
}

TEST_F(Suspicion, TheBackoffDoesNotWaitForAnInstanceThatStartsSlowly) {
  start(launch(2));
  launch(3);
  fail(launch(1));
  fail(launch(1));
  EXPECT_GT(web().backoff.until(), now_);
}

TEST_F(Suspicion, TheFailuresOfAVersionEndWithItsUpdate) {
  fail(launch(1));
  web().stage = Service::Stage::Stopped;
  wait({});
  EXPECT_TRUE(web().suspects.failures.empty());
}

TEST_F(Suspicion, AFinishedInstanceSpeaksForItsJobUntilItsAgentFailsToo) {
  web().terms = {.job = true, .instances = 2};
  start(launch(4));
  web().instances.clear();
  for (const std::uint32_t on : {1U, 2U, 3U}) fail(launch(on));
  EXPECT_EQ(web().failures, 0);
  fail(launch(4));
  fail(launch(4));
  EXPECT_EQ(web().failures, 1);
}

TEST_F(Suspicion, AJobWithoutRetriesTriesThreeAgents) {
  web().terms = {.job = true};
  web().instances.clear();
  fail(launch(1));
  fail(launch(2));
  EXPECT_EQ(launchable_runs(web()), 1);
  fail(launch(3));
  EXPECT_EQ(to_string(status_of(state_, web())), "web: failed; no space");
}

TEST_F(Suspicion, ASidecarThatCannotBeLaunchedAfterTheProgramHasStartedCounts) {
  struct EmptyHost final : Host {
    Text payload(const Service&, const TaskSpec&, const Instance&) override { return {}; }
  };
  const Text program = launch(1);
  const Text sidecar(program.str() + ".logs");
  web().find(program)->members = {sidecar, program};
  ServicesPolicy policy(state_, std::make_shared<EmptyHost>(), nullptr);
  Driver driver({.info = make_ref(FrameworkInfo{.roles = {Text("*")}})}, policy);
  Stage stage;
  stage.enter(driver);
  constexpr SessionId kSession{31};
  subscribe(stage, kSession);
  const auto hear = [&](const Text& task, TaskState state, StatusReason reason) {
    stage.say(kSession, UpdateForward{.status = {.task = task, .state = state, .reason = reason}});
  };
  hear(program, TaskState::Running, StatusReason::None);
  hear(sidecar, TaskState::Failed, StatusReason::ContainerLaunchFailed);
  hear(program, TaskState::Killed, StatusReason::None);
  EXPECT_EQ(policy.state().find("web")->failures, 1);
}

}  // namespace
}  // namespace meseta::services::suspicion_test
