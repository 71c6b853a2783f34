// LauncherContract is the test suite for the rules in engine/ports/launcher.hpp within one agent
// process. See launcher_fixture.hpp for the Bench.
#pragma once

#include "tests/contracts/launcher_fixture.hpp"

namespace meseta::contracts {

template <class Bench>
class LauncherContract : public LauncherFixture<Bench> {};

TYPED_TEST_SUITE_P(LauncherContract);

TYPED_TEST_P(LauncherContract, ATaskStartsThenEndsAfterItsDuration) {
  const Duration span = milliseconds(300) + this->bench_.launch_bound();
  const Time launched = this->bench_.clock().now();
  const Text name = this->launch("a", this->bench_.lasting(span));
  this->run_past_start();
  ASSERT_EQ(this->starts(), 1);

  this->run_past_end(span);
  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->ends()[0].framework, this->kFramework);
  EXPECT_EQ(this->ends()[0].task, name);
  EXPECT_EQ(this->ends()[0].state, TaskState::Finished);
  const auto& heard = this->bench_.recorder(this->agent_).heard;
  EXPECT_GE(heard[1].at - launched, span);
}

TYPED_TEST_P(LauncherContract, ATaskThatFailsEndsFailed) {
  this->launch("a", this->bench_.failing(milliseconds(10)));
  this->run_past_end(milliseconds(10) + this->bench_.launch_bound());
  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->ends()[0].state, TaskState::Failed);
}

TYPED_TEST_P(LauncherContract, ATaskThatCannotBeginNeverStarts) {
  this->launch("a", this->bench_.unlaunchable());
  this->run_past_end(this->bench_.launch_bound());

  EXPECT_EQ(this->starts(), 0);
  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->ends()[0].state, TaskState::Failed);
  EXPECT_EQ(this->ends()[0].reason, StatusReason::ContainerLaunchFailed);
}

TYPED_TEST_P(LauncherContract, AKillEndsATaskOnce) {
  const Text name = this->launch("a", this->bench_.endless());
  this->run_past_start();
  this->kill(name, seconds(1));
  this->kill(name, seconds(1));
  this->run_past_end(seconds(1));

  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->ends()[0].state, TaskState::Killed);
}

TYPED_TEST_P(LauncherContract, AStubbornTaskIsEndedWithItsGrace) {
  const Text name = this->launch("a", this->bench_.stubborn());
  this->run_past_start();
  const Time killed = this->bench_.clock().now();
  this->kill(name, seconds(2));
  this->run_past_end(seconds(2));

  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_GE(this->bench_.recorder(this->agent_).heard.back().at - killed, milliseconds(1900));
  EXPECT_EQ(this->ends()[0].state, TaskState::Killed);
}

TYPED_TEST_P(LauncherContract, AKillRightAfterTheLaunchEndsTheTaskToo) {
  const Text name = this->launch("a", this->bench_.endless());
  this->kill(name, seconds(1));
  this->run_past_end(seconds(1) + this->bench_.launch_bound());

  EXPECT_LE(this->starts(), 1);
  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->bench_.recorder(this->agent_).heard.back().event.kind(), kind_of<TaskEnded>);
}

TYPED_TEST_P(LauncherContract, AKillOfWhatIsUnknownOrOverDoesNothing) {
  const Text name = this->launch("a", this->bench_.lasting(milliseconds(10)));
  this->run_past_end(milliseconds(10) + this->bench_.launch_bound());
  this->kill(name, {});
  this->kill(Text("b"), {});
  this->bench_.run_for(this->bench_.launch_bound());

  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->ends()[0].state, TaskState::Finished);
}

TYPED_TEST_P(LauncherContract, AResizeIsNotHeardOf) {
  const Text name = this->launch("a", this->bench_.lasting(this->bench_.launch_bound() * 2));
  this->resize(name);
  this->run_past_start();
  this->resize(name);
  this->resize(Text("b"));
  this->run_past_end(this->bench_.launch_bound() * 2);
  this->resize(name);
  this->bench_.run_for(this->bench_.launch_bound());

  EXPECT_EQ(this->bench_.recorder(this->agent_).heard.size(), 2);
  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->ends()[0].state, TaskState::Finished);
}

TYPED_TEST_P(LauncherContract, ACheckIsAnsweredOnce) {
  const Text name = this->launch("a", this->bench_.healthy());
  this->run_past_start();
  this->check(name, this->bench_.healthy());
  this->run_past_check();

  ASSERT_EQ(this->checked().size(), 1);
  const auto& answer = this->checked()[0].event.template as<TaskChecked>();
  EXPECT_EQ(answer.framework, this->kFramework);
  EXPECT_EQ(answer.task, name);
  EXPECT_EQ(answer.purpose, CheckPurpose::Health);
  EXPECT_EQ(answer.value, 0);
}

TYPED_TEST_P(LauncherContract, NothingComesOfACheckOnceTheTaskIsOver) {
  const Text name = this->launch("a", this->bench_.healthy());
  this->run_past_start();
  this->kill(name, {});
  this->check(name, this->bench_.healthy());
  this->run_past_end();
  this->check(name, this->bench_.healthy());
  this->bench_.run_for(this->bench_.launch_bound());

  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->bench_.recorder(this->agent_).heard.back().event.kind(), kind_of<TaskEnded>);
}

REGISTER_TYPED_TEST_SUITE_P(LauncherContract, ATaskStartsThenEndsAfterItsDuration,
                            ATaskThatFailsEndsFailed, ATaskThatCannotBeginNeverStarts,
                            AKillEndsATaskOnce, AStubbornTaskIsEndedWithItsGrace,
                            AKillRightAfterTheLaunchEndsTheTaskToo,
                            AKillOfWhatIsUnknownOrOverDoesNothing, AResizeIsNotHeardOf,
                            ACheckIsAnsweredOnce, NothingComesOfACheckOnceTheTaskIsOver);

}  // namespace meseta::contracts
