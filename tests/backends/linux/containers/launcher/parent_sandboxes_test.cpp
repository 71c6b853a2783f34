#include "backends/linux/containers/launcher/parent_sandboxes.hpp"

#include <gtest/gtest.h>

#include "engine/base/ref.hpp"

namespace meseta {
namespace {

class ParentSandboxesTest : public testing::Test {
 protected:
  static RunTask member(const char* task, const char* executor) {
    const TaskInfo info{.name = Text(task),
                        .executor = make_ref(ExecutorInfo{.name = Text(executor)})};
    return {.framework = kFramework, .task = make_ref(info)};
  }
  std::string enter(const RunTask& run) { return all_.add_task(run, sandbox_location("/w", run)); }
  std::string enter(const char* task, const char* executor = "group") {
    return enter(member(task, executor));
  }
  static TaskId id(const char* task) { return {kFramework, Text(task)}; }

  static constexpr FrameworkId kFramework{1, 2};
  ParentSandboxes all_;
};

TEST_F(ParentSandboxesTest, AllWhoseExecutorIsThereHaveTheSame) {
  const std::string first = enter("a");
  EXPECT_EQ(enter("b"), first);
  EXPECT_NE(enter("c", "another"), first);
  all_.on_ended(id("a"));
  EXPECT_EQ(enter("d"), first);
  for (const char* const task : {"b", "d"}) all_.on_ended(id(task));
  EXPECT_NE(enter("a"), first) << "an executor began with what another had left";
}

TEST_F(ParentSandboxesTest, ThoseOfOtherFrameworksHaveOthers) {
  const std::string first = enter("a");
  for (const FrameworkId other : {FrameworkId{1, 1}, FrameworkId{1, 3}}) {
    RunTask run = member("a", "group");
    run.framework = other;
    const std::string theirs = enter(run);
    EXPECT_NE(theirs, first);
    EXPECT_EQ(enter(run), theirs);
  }
  EXPECT_EQ(enter("b"), first);
}

TEST_F(ParentSandboxesTest, OneThatOutlivesTheAgentIsThereUntilItIsReaped) {
  RunTask run = member("a", "group");
  run.checkpoint = true;
  const std::string first = enter(run);
  all_.on_ended(id("a"));
  EXPECT_EQ(enter("b"), first) << "its group was not launched at once";
  all_.on_ended(id("b"));
  all_.on_reaped(id("a"));
  EXPECT_NE(enter("c"), first);
}

TEST_F(ParentSandboxesTest, AnEarlierProcessMayHaveMadeIt) {
  const std::string first = enter("a");
  all_ = {};
  all_.recover(id("a"), first);
  all_.recover(id("b"), "");
  EXPECT_EQ(enter("c"), first);
}

TEST_F(ParentSandboxesTest, OnlyTasksOfAGroupHaveOne) {
  const TaskInfo alone{.name = Text("a")};
  EXPECT_EQ(enter({.framework = kFramework, .task = make_ref(alone)}), "");
  RunTask custom = member("a", "program");
  TaskInfo info = *custom.task;
  info.command = false;
  custom.task = make_ref(info);
  EXPECT_EQ(enter(custom), "");
}

}  // namespace
}  // namespace meseta
