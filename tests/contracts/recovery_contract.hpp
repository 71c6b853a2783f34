// RecoveryContract is the test suite for the rules in engine/ports/launcher.hpp about restarts of
// the agent process. See launcher_fixture.hpp for the Bench.
#pragma once

#include "tests/contracts/launcher_fixture.hpp"

namespace meseta::contracts {

template <class Bench>
class RecoveryContract : public LauncherFixture<Bench> {};

TYPED_TEST_SUITE_P(RecoveryContract);

TYPED_TEST_P(RecoveryContract, ATaskThatOutlivesItsProcessIsTheNextOnesOnceItAsks) {
  const Text name = this->launch("a", this->bench_.endless(), true);
  this->run_past_start();
  this->restart();
  this->bench_.run_for(this->bench_.launch_bound());
  EXPECT_EQ(this->starts(), 0);

  this->recover(name);
  this->run_past_start();
  EXPECT_EQ(this->starts(), 1);
  this->kill(name, {});
  this->run_past_end();
  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->ends()[0].state, TaskState::Killed);
}

TYPED_TEST_P(RecoveryContract, AnEndThatNobodyHeardOfIsToldAsItWasUntilItIsReaped) {
  const Text name = this->launch("a", this->bench_.failing(milliseconds(10)), true);
  this->restart();
  this->bench_.run_for(milliseconds(10) + this->bench_.launch_bound() * 2);
  EXPECT_TRUE(this->ends().empty());

  for (int i = 0; i < 2; ++i) {
    this->restart();
    this->recover(name);
    this->run_past_end();
    ASSERT_EQ(this->ends().size(), 1);
    EXPECT_EQ(this->ends()[0].state, TaskState::Failed);
  }
  this->reap(name);
  this->restart();
  this->recover(name);
  this->run_past_end();
  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->ends()[0].state, TaskState::Gone);
}

TYPED_TEST_P(RecoveryContract, OtherTasksEndWithTheirProcess) {
  const Text name = this->launch("a", this->bench_.endless());
  this->run_past_start();
  this->restart();
  this->recover(name);
  this->run_past_end();

  EXPECT_EQ(this->starts(), 0);
  ASSERT_EQ(this->ends().size(), 1);
  EXPECT_EQ(this->ends()[0].state, TaskState::Gone);
}

REGISTER_TYPED_TEST_SUITE_P(RecoveryContract, ATaskThatOutlivesItsProcessIsTheNextOnesOnceItAsks,
                            AnEndThatNobodyHeardOfIsToldAsItWasUntilItIsReaped,
                            OtherTasksEndWithTheirProcess);

}  // namespace meseta::contracts
