#include <memory>

#include "engine/resources/bare.hpp"
#include "tests/builders/resources.hpp"
#include "tests/engine/agent/agent_stage.hpp"

namespace meseta {
namespace {

class AgentVolumes : public testing::Test {
 protected:
  void SetUp() override { boot({AgentIdentity{kId}}); }

  void boot(std::vector<Record> records) {
    agent_ = std::make_unique<Agent>(
        AgentOptions{.info = agent_info("cpus:4;disk(eng):100"), .keeps_volumes = true});
    stage_.enter(*agent_);
    stage_.report(Boot{Boot::Role::Agent, 0, 0, std::move(records)});
    asked_at_boot_ = stage_.said<ApplyOperation>();
    register_again();
  }
  RegisterAgent register_again() {
    ++session_.value;
    stage_.report(LeaderIs{NodeId{session_.value}, {session_.value}});
    stage_.report(SessionOpened{NodeId{session_.value}, session_});
    RegisterAgent sent = stage_.said<RegisterAgent>().at(0);
    stage_.say(session_, AgentRegistered{kId});
    return sent;
  }
  static Resources data(std::string_view id = "data", int size = 10) {
    Resource disk = resources("disk(eng):" + std::to_string(size)).list().front();
    disk.disk = volume(id, "eng").disk;
    return Resources(disk);
  }
  void apply(const Resources& from, const Resources& to) {
    stage_.say(session_, ApplyOperation{kFramework, {}, {1, ++operations_}, from, to});
  }
  void create(const Resources& made = data()) { apply(as_given(made), made); }
  void destroy() { apply(data(), as_given(data())); }
  ApplyOperation asked() { return stage_.said<ApplyOperation>().at(0); }
  void answer(const ApplyOperation& request) {
    stage_.report(OperationUpdate{{.uuid = request.uuid, .state = OperationState::Finished}});
  }
  void have_volume() {
    create();
    answer(asked());
    stage_.store();
  }
  static Ref<TaskInfo> user(std::string_view name, const Resources& more) {
    TaskInfo info = task_info(name, kId, "cpus:1");
    info.resources = make_ref(*info.resources + more);
    return make_ref(std::move(info));
  }
  void run(std::string_view name, const Resources& more = data()) {
    stage_.say(session_, RunTask{kFramework, user(name, more)});
  }
  std::size_t launches() { return stage_.count(Want::Verb::Launch); }
  std::size_t requests() { return stage_.count(Want::Verb::Volumes); }

  Stage stage_;
  std::unique_ptr<Agent> agent_;
  SessionId session_ = kSession;
  std::uint64_t operations_ = 0;
  std::vector<ApplyOperation> asked_at_boot_;
};

TEST_F(AgentVolumes, ATaskWaitsUntilItsVolumeIsMadeAndStored) {
  create();
  const ApplyOperation making = asked();
  run("t");
  EXPECT_TRUE(stage_.wants().empty());
  answer(making);
  EXPECT_EQ(launches(), 0);
  EXPECT_TRUE(stage_.said<OperationUpdate>().empty());
  stage_.store();
  EXPECT_EQ(launches(), 1);
  EXPECT_EQ(stage_.said<OperationUpdate>().at(0).status.state, OperationState::Finished);
}

TEST_F(AgentVolumes, OtherRequestsPassThoseThatWaitForARemoval) {
  have_volume();
  destroy();
  EXPECT_EQ(requests(), 0);
  stage_.store();
  const ApplyOperation removing = asked();
  create();
  EXPECT_EQ(requests(), 0);
  run("waits");
  EXPECT_TRUE(stage_.wants().empty());
  run("passes", {});
  EXPECT_EQ(launches(), 1);
  create(data("other"));
  EXPECT_EQ(asked().to, data("other"));
  answer(removing);
  EXPECT_EQ(asked().to, data());
}

TEST_F(AgentVolumes, AtMostThirtyTwoAreMadeAtOnce) {
  create();
  const ApplyOperation first = asked();
  for (int i = 1; i <= 32; ++i) {
    create(data(std::to_string(i), 1));
    EXPECT_EQ(requests(), i < 32 ? 1 : 0);
  }
  answer(first);
  EXPECT_EQ(asked().to, data("32", 1));
}

TEST_F(AgentVolumes, AGroupThatWaitsIsKilledAtOnce) {
  create();
  const ApplyOperation making = asked();
  RunTaskGroup group{.framework = kFramework, .new_executor = true};
  const auto names = make_ref(TaskGroup{.tasks = {Text("a"), Text("b")}});
  for (const Text& name : names->tasks) {
    TaskInfo info = *user(name.view(), {});
    info.executor = make_ref(ExecutorInfo{.name = Text("pod"), .resources = data()});
    info.group = names;
    group.tasks.push_back(make_ref(std::move(info)));
  }
  stage_.say(session_, group);
  stage_.say(session_, KillTask{kFramework, Text("b")});
  ASSERT_EQ(stage_.said<Update>().size(), 2);
  for (const Update& update : stage_.said<Update>())
    EXPECT_EQ(update.status.state, TaskState::Killed);
  EXPECT_EQ(stage_.said<ExitedExecutor>().size(), 1);
  answer(making);
  stage_.store();
  EXPECT_EQ(launches(), 0);
}

TEST_F(AgentVolumes, ATaskThatWaitsEndsWithItsFramework) {
  create();
  answer(asked());
  run("t");
  stage_.say(session_, ShutdownFramework{kFramework});
  stage_.store();
  EXPECT_EQ(agent_->tasks(), 0);
}

TEST_F(AgentVolumes, AVolumeThatHasGrownIsStillInUse) {
  have_volume();
  run("old");
  stage_.say(session_, ShutdownFramework{kFramework});
  apply(data() + resources("disk(eng):10"), data("data", 20));
  run("new", data("data", 20));
  EXPECT_EQ(stage_.said<Update>().at(0).status.state, TaskState::Dropped);
}

TEST_F(AgentVolumes, ARegistrationCallsNothingFinishedThatIsNotDurable) {
  create();
  answer(asked());
  EXPECT_EQ(register_again().outcomes.at(0).state, OperationState::Recovering);
  stage_.store();
  EXPECT_EQ(register_again().outcomes.at(0).state, OperationState::Finished);
}

TEST_F(AgentVolumes, TheNextProcessFinishesARemovalWhenItsLastUserHasEnded) {
  have_volume();
  destroy();
  const Record stored = *stage_.wants().at(0).record;
  boot({AgentIdentity{kId}, stored, TaskAccepted{kFramework, user("t", data())}});
  EXPECT_TRUE(asked_at_boot_.empty());
  stage_.report(TaskEnded{kFramework, Text("t"), TaskState::Killed});
  EXPECT_EQ(asked().from, data());
  boot({stored});  // Also without its id.
  EXPECT_EQ(asked_at_boot_.at(0).from, data());
}

TEST_F(AgentVolumes, ASecondVolumeWithOneIdFails) {
  have_volume();
  create(data("data", 5));
  EXPECT_EQ(requests(), 0);
  stage_.store();
  EXPECT_EQ(stage_.said<OperationUpdate>().at(0).status.state, OperationState::Failed);
}

}  // namespace
}  // namespace meseta
