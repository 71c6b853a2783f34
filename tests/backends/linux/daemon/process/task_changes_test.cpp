#include "backends/linux/daemon/process/task_changes.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta::task_changes_test {
namespace {

constexpr NodeId kAgent{3};
constexpr FrameworkId kOwner{1, 2};

class TaskChangesTest : public testing::Test {
 protected:
  void note(const std::string& task, TaskState state, Time at) {
    changes_.record(kAgent,
                    {.framework = kOwner, .task = Text(task), .timestamp = at, .state = state});
  }
  // What a master is told of these tasks, which have finished.
  [[nodiscard]] std::vector<std::vector<api::StateChange>> told(
      const std::vector<std::string>& tasks) const {
    std::vector<CompletedTask> completed;
    for (const std::string& task : tasks) {
      completed.push_back({kOwner, make_ref(TaskInfo{.name = Text(task)}), TaskState::Finished});
    }
    changes_.add_to(kAgent, completed);
    std::vector<std::vector<api::StateChange>> all;
    for (const CompletedTask& task : completed) all.push_back(api::changes_in(task.task->payload));
    return all;
  }

  TaskChanges changes_;
};

TEST_F(TaskChangesTest, AreAddedToTasksThatHaveEnded) {
  note("a", TaskState::Running, Time{1'000});
  for (int repeated = 0; repeated < 2; ++repeated) note("a", TaskState::Finished, Time{2'000});
  const auto all = told({"a", "unknown"});
  ASSERT_EQ(all[0].size(), 2U);
  EXPECT_EQ(all[0][1].at, Time{2'000});
  EXPECT_TRUE(all[1].empty());
}

TEST_F(TaskChangesTest, OfSeveralTasksWithOneNameAreThoseOfTheLatest) {
  note("a", TaskState::Finished, Time{1'000});
  note("a", TaskState::Running, Time{2'000});
  EXPECT_TRUE(told({"a"})[0].empty());
  note("a", TaskState::Finished, Time{3'000});
  const auto all = told({"a", "a"});
  EXPECT_TRUE(all[0].empty());
  ASSERT_EQ(all[1].size(), 2U);
  EXPECT_EQ(all[1][0].at, Time{2'000});
}

TEST_F(TaskChangesTest, AreThoseOfTheLatestTasks) {
  for (std::size_t i = 0; i <= TaskChanges::kTasksMax; ++i) {
    note(std::to_string(i), TaskState::Finished, Time{1'000});
  }
  const auto all = told({"0", "1"});
  EXPECT_TRUE(all[0].empty());
  EXPECT_EQ(all[1].size(), 1U);
}

}  // namespace
}  // namespace meseta::task_changes_test
