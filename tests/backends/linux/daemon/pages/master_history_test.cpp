#include "backends/linux/daemon/pages/master_history.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta::chronicle_test {
namespace {

constexpr FrameworkId kFramework{1, 0};

class MasterHistoryTest : public testing::Test {
 protected:
  struct Nobody final : Observer {
    void handled(const Handled&, std::span<const Want>) override { ++shown; }
    int shown = 0;
  };

  void hear(const std::string& task, TaskState state, Time at) {
    StatusUpdate status;
    status.framework = kFramework;
    status.task = Text(task);
    status.state = state;
    status.timestamp = at;
    master_history_.handled({.now = at, .event = {.body = bodies_.make(Update{status})}}, {});
  }
  [[nodiscard]] const Time* reached(const std::string& task, TaskState state) const {
    return master_history_.reached_at(kFramework, Text(task), state);
  }

  Bodies bodies_;
  Master master_{MasterOptions{}};
  Nobody next_;
  std::vector<TaskState> ends_;
  MasterHistory master_history_{master_, next_,
                                [this](const StatusUpdate& end) { ends_.push_back(end.state); }};
};

TEST_F(MasterHistoryTest, KnowsWhenATaskReachedAState) {
  hear("a", TaskState::Running, Time{1});
  hear("a", TaskState::Finished, Time{2});
  ASSERT_NE(reached("a", TaskState::Running), nullptr);
  EXPECT_EQ(*reached("a", TaskState::Running), Time{1});
  EXPECT_EQ(*reached("a", TaskState::Finished), Time{2});
  EXPECT_EQ(reached("a", TaskState::Failed), nullptr);
  EXPECT_EQ(reached("b", TaskState::Running), nullptr);
  EXPECT_EQ(next_.shown, 2);
}

TEST_F(MasterHistoryTest, CountsARepeatedUpdateOnce) {
  for (int i = 0; i < 3; ++i) hear("a", TaskState::Finished, Time{1});
  EXPECT_EQ(ends_, std::vector{TaskState::Finished});
}

TEST_F(MasterHistoryTest, ForgetsTheTasksOfARemovedFrameworkWhenNoUpdateCanFollow) {
  hear("old", TaskState::Killed, Time{1});
  for (std::size_t i = 0; i < MasterHistory::kSpareEndedTasks; ++i) {
    hear(std::to_string(i), TaskState::Killed, Time{} + hours(1));
  }
  EXPECT_EQ(reached("old", TaskState::Killed), nullptr);
  EXPECT_NE(reached("0", TaskState::Killed), nullptr);
}

TEST_F(MasterHistoryTest, ForgetsTheOldestEndedTasks) {
  hear("lives", TaskState::Running, Time{1});
  for (std::size_t i = 0; i < MasterHistory::kEndedTasksMax; ++i) {
    hear(std::to_string(i), TaskState::Finished, Time{1});
  }
  EXPECT_NE(reached("0", TaskState::Finished), nullptr);
  hear("one more", TaskState::Finished, Time{1});
  EXPECT_EQ(reached("0", TaskState::Finished), nullptr);
  EXPECT_NE(reached("1", TaskState::Finished), nullptr);
  EXPECT_NE(reached("lives", TaskState::Running), nullptr);
}

}  // namespace
}  // namespace meseta::chronicle_test
