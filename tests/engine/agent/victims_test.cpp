#include "engine/agent/victims.hpp"

#include <string>

#include "tests/engine/agent/agent_stage.hpp"

namespace meseta {
namespace {

class AgentVictims : public AgentTest {
 protected:
  static constexpr FrameworkId kUrgent{7, 41};
  static constexpr SessionId kExecutor{77};
  static constexpr Duration kGrace = seconds(7);

  AgentVictims() {
    boot();
    register_at();
  }
  Ref<PreemptionCause> cause(std::string_view group = "") {
    return make_ref(PreemptionCause{.framework = kUrgent,
                                    .role = Text("web"),
                                    .at = stage_.now(),
                                    .grace = kGrace,
                                    .group = Text(group)});
  }
  void preempt(std::string_view name, std::string_view group = "") {
    stage_.say(kSession, KillTask{kFramework, Text(name), kGrace, cause(group)});
  }
  void die(std::string_view name) {
    stage_.report(TaskEnded{kFramework, Text(name), TaskState::Killed});
  }
  void expect_gone() {
    const Update update = only_update();
    EXPECT_EQ(update.status.state, TaskState::Gone);
    EXPECT_EQ(update.status.reason, StatusReason::ContainerPreempted);
    EXPECT_EQ(update.status.message, cause()->message());
    acknowledge(update);
  }
  void run_and_preempt(std::string_view name, std::string_view group = "") {
    run(name);
    preempt(name, group);
    die(name);
    expect_gone();
  }
  void lose_master() { stage_.report(LeaderIs{NodeId{}, {++epoch_}}); }
  // What a new master hears.
  std::string reported() {
    lose_master();
    connect(kSession, kMaster, {++epoch_});
    std::string text;
    const RegisterAgent message = stage_.said<RegisterAgent>().at(0);
    for (const PreemptedTask& one : message.preempted) {
      text += one.task.str() + (one.ended ? "" : " runs") + (one.room_unused ? " room;" : ";");
    }
    stage_.say(kSession, AgentRegistered{kId});
    return text;
  }
  static Ref<TaskInfo> hosted(std::string_view name, bool custom) {
    TaskInfo info = *task(name, kId, "cpus:1");
    info.executor = make_ref(ExecutorInfo{.name = Text("e"), .custom = custom});
    if (!custom) info.group = make_ref(TaskGroup{{Text("a"), Text("b")}});
    return make_ref(std::move(info));
  }
  void run_group() {
    stage_.say(kSession, RunTaskGroup{.framework = kFramework,
                                      .tasks = {hosted("a", false), hosted("b", false)},
                                      .new_executor = true});
  }
  void run_custom() {
    stage_.say(kSession,
               RunTask{.framework = kFramework, .task = hosted("a", true), .new_executor = true});
    stage_.say(kExecutor, SubscribeExecutor{kFramework, Text("e")});
  }

  std::uint32_t epoch_ = 7;
};

TEST_F(AgentVictims, ACommandThatEndsBeforeItsSignalKeepsItsEnd) {
  run("a");
  preempt("a");
  finish("a");
  EXPECT_EQ(only_update().status.state, TaskState::Finished);
  EXPECT_EQ(reported(), "a room;");
}

TEST_F(AgentVictims, AWaitingTaskIsNeverLaunched) {
  stage_.say(
      kSession,
      RunTask{.framework = kFramework, .task = task("a", kId, "cpus:1"), .checkpoint = true});
  preempt("a");
  stage_.store();
  EXPECT_EQ(stage_.count(Want::Verb::Launch), 0U);
  expect_gone();
}

TEST_F(AgentVictims, AnEarlierKillIsShortenedOnce) {
  run("a");
  stage_.say(kSession, KillTask{kFramework, Text("a"), hours(1)});
  preempt("a");
  EXPECT_EQ(stage_.count(Want::Verb::Kill), 1U);
  preempt("a");
  EXPECT_EQ(stage_.count(Want::Verb::Kill), 0U);
}

TEST_F(AgentVictims, ALaterTaskOfTheSameNameIsNoVictim) {
  run_and_preempt("a");
  run("a");
  die("a");
  EXPECT_EQ(only_update().status.state, TaskState::Killed);
}

TEST_F(AgentVictims, AGroupEndsAsAWholeIfOnlyOneKillArrives) {
  run_group();
  preempt("a");
  lose_master();
  EXPECT_EQ(stage_.count(Want::Verb::Kill), 1U);
  EXPECT_EQ(reported(), "a runs room;b runs room;");
  die("b");
  expect_gone();
}

TEST_F(AgentVictims, AnExecutorThatEndsTheVictimStays) {
  run_custom();
  preempt("a");
  stage_.say(kExecutor, ExecutorUpdate{.task = Text("a"),
                                       .state = TaskState::Finished,
                                       .details = make_ref(StatusDetails{.said = {1, 1}})});
  EXPECT_EQ(stage_.said<ExecutorAcknowledged>().size(), 1U);
  expect_gone();
  stage_.advance(hours(1));
  EXPECT_TRUE(stage_.wants().empty());
}

TEST_F(AgentVictims, AnExecutorThatIgnoresTheKillIsShutDownAndThenKilled) {
  run_custom();
  preempt("a");
  stage_.advance(kGrace);
  EXPECT_TRUE(stage_.wants().empty());
  stage_.advance(agent::kVictimExtraGrace);
  EXPECT_EQ(stage_.said<ShutdownExecutor>().size(), 1U);
  EXPECT_EQ(stage_.count(Want::Verb::Kill), 0U);
  stage_.advance(AgentOptions().executor_shutdown_grace);
  EXPECT_GE(stage_.count(Want::Verb::Kill), 1U);
  die("/e");
  expect_gone();
}

TEST_F(AgentVictims, AnExecutorStaysForItsOtherTasks) {
  run_custom();
  stage_.say(kSession, RunTask{.framework = kFramework, .task = hosted("b", true)});
  preempt("a");
  stage_.advance(hours(1));
  EXPECT_TRUE(stage_.said<ShutdownExecutor>().empty());
  preempt("b");
  stage_.advance(kGrace + agent::kVictimExtraGrace);
  EXPECT_FALSE(stage_.said<ShutdownExecutor>().empty());
}

TEST_F(AgentVictims, TheNextProcessKillsAVictimWithoutAMaster) {
  const Ref<TaskInfo> info = task("a", kId, "cpus:1");
  Checkpoint stored;
  stored.apply(AgentIdentity{kId});
  stored.apply(TaskAccepted{kFramework, info});
  stored.apply(
      TaskUpdated{{.framework = kFramework, .task = info->name, .state = TaskState::Running}});
  stored.apply(TaskAcknowledged{kFramework, info->name});
  stored.apply(TaskAccepted{.framework = kFramework, .task = info, .preemption = cause()});
  Agent next({.info = agent_info()});
  stage_.enter(next);
  boot(stored.records(), 1);
  EXPECT_EQ(stage_.count(Want::Verb::Kill), 1U);
  EXPECT_EQ(next.running().at(0).state, TaskState::Running);
  EXPECT_EQ(reported(), "a runs room;");
  die("a");
  stage_.store();
  expect_gone();
}

TEST_F(AgentVictims, ALaunchOfTheDemandUsesOnlyTheRoomThatItNeeds) {
  for (const char* const name : {"a", "b", "c"}) run_and_preempt(name);
  stage_.say(kSession, RunTask{kUrgent, task("u", kId, "cpus:2")});
  EXPECT_EQ(reported(), "c room;");
}

TEST_F(AgentVictims, RoomGrowsOldOnlyUnderAMaster) {
  run_and_preempt("a");
  lose_master();
  stage_.advance(hours(1));
  EXPECT_EQ(reported(), "a room;");
  EXPECT_EQ(reported(), "a room;");
  stage_.advance(agent::PastVictims::kFreedLifetime + seconds(1));
  EXPECT_EQ(reported(), "");
}

TEST_F(AgentVictims, TheLatestOfAnAwayGroupIsKeptLongerEvenIfItEndsFirst) {
  run("a");
  preempt("a", "db");
  stage_.advance(seconds(1));
  run_and_preempt("b", "db");
  die("a");
  expect_gone();
  run_and_preempt("c", "cache");
  stage_.advance(hours(1));
  EXPECT_EQ(reported(), "b;c;");
  stage_.advance(agent::PastVictims::kGroupLifetime);
  EXPECT_EQ(reported(), "");
}

TEST_F(AgentVictims, TheOldestAreForgottenAtTheLimit) {
  for (std::size_t i = 0; i <= agent::PastVictims::kVictimsMax; ++i)
    run_and_preempt(std::to_string(i));
  EXPECT_TRUE(reported().starts_with("1 room;"));
}

TEST_F(AgentVictims, ANewMasterLearnsSinceWhenATaskRuns) {
  Agent timed({.info = agent_info(), .reports_times = true});
  stage_.enter(timed);
  boot();
  register_at();
  run("a");
  start("a");
  lose_master();
  stage_.advance(hours(1));
  connect(kSession, kMaster, {++epoch_});
  EXPECT_EQ(stage_.said<RegisterAgent>().at(0).tasks.at(0).since, Stage::kBeginning);
}

}  // namespace
}  // namespace meseta
