#include "backends/linux/containers/launcher/sandbox_gc.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <vector>

#include "backends/linux/containers/common/framework_file.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

namespace fs = std::filesystem;

class SandboxGcTest : public testing::Test {
 protected:
  std::string make(const std::string& executor) const {
    const auto made = make_sandbox({work_.path(), "agent", "framework", executor}, std::nullopt);
    EXPECT_TRUE(made.has_value()) << made.error().message;
    return *made;
  }
  TaskFolder make_member(const char* name) const {
    const auto sandbox = make_member_sandbox(group_, name, std::nullopt);
    EXPECT_TRUE(sandbox.has_value()) << sandbox.error().message;
    TaskFolder task(work_.path(), FrameworkId{1, 2}, Text(name));
    EXPECT_TRUE(task.make({.sandbox = *sandbox, .outlives_agent = true}).has_value());
    return task;
  }
  static void make_older(const std::string& sandbox, std::chrono::hours by) {
    fs::last_write_time(sandbox, fs::last_write_time(sandbox) - by);
  }

  TempFolder work_;
  // The sandbox of an executor.
  const std::string group_ = new_sandbox_path({work_.path(), "agent", "framework", "group"});
};

TEST_F(SandboxGcTest, OnlyThoseThatAreOlderGo) {
  const std::string first = make("a");
  const std::string second = make("a");
  const std::string other = make("b");
  write_framework_file({work_.path(), "agent", "framework", "a"}, "its description");
  std::ofstream(first + "/stdout") << "x";
  make_older(first, std::chrono::hours(3));
  make_older(second, std::chrono::hours(1));
  make_older(other, std::chrono::hours(3));
  SandboxGc::remove(work_.path(), hours(2));
  EXPECT_FALSE(fs::exists(first));
  EXPECT_TRUE(fs::exists(second));
  EXPECT_TRUE(fs::exists(fs::path(second).parent_path() / "latest"));
  EXPECT_FALSE(fs::exists(work_.path("slaves/agent/frameworks/framework/executors/b")));
  EXPECT_TRUE(fs::exists(work_.path("slaves/agent/frameworks/framework/framework.info")));
  SandboxGc::remove(work_.path(), {});
  EXPECT_TRUE(fs::is_empty(work_.path("slaves")));
  make("a");  // Folders that went are made again.
}

TEST_F(SandboxGcTest, WhoeverEndsWaitsForNoMoreOfThem) {
  const std::string sandbox = make("a");
  make_older(sandbox, std::chrono::hours(1));
  SandboxGc::remove(work_.path(), {}, true);
  EXPECT_TRUE(fs::exists(sandbox));
}

// Links in the sandbox are not followed.
TEST_F(SandboxGcTest, NothingOutsideOfThemGoes) {
  const TempFolder elsewhere;
  elsewhere.write("kept", "x");
  const std::string sandbox = make("a");
  fs::create_directory_symlink(elsewhere.path(), sandbox + "/link");
  make_older(sandbox, std::chrono::hours(1));
  SandboxGc::remove(work_.path(), {});
  EXPECT_FALSE(fs::exists(sandbox));
  EXPECT_TRUE(fs::exists(elsewhere.path("kept")));
}

TEST_F(SandboxGcTest, ATaskKeepsItsOwnAndAgeCountsFromItsEnd) {
  const std::string sandbox = make("t");
  const TaskFolder task(work_.path(), {1, 2}, Text("t"));
  ASSERT_TRUE(task.make({.sandbox = sandbox, .outlives_agent = true}).has_value());
  make_older(sandbox, std::chrono::hours(5));
  SandboxGc::remove(work_.path(), hours(2));
  ASSERT_TRUE(fs::exists(sandbox)) << "a task's sandbox was taken from it";
  task.remove();
  SandboxGc::remove(work_.path(), hours(2));
  ASSERT_TRUE(fs::exists(sandbox)) << "its age counts from its beginning";
  make_older(sandbox, std::chrono::hours(3));
  SandboxGc::remove(work_.path(), hours(2));
  EXPECT_FALSE(fs::exists(sandbox));
}

TEST_F(SandboxGcTest, AContainerKeepsWhatItWritesOverItsImage) {
  const std::string sandbox = make("t");
  const std::string root = sandbox + ".root";
  fs::create_directory(root);
  const TaskFolder task(work_.path(), {1, 2}, Text("t"));
  ASSERT_TRUE(task.make({.sandbox = sandbox, .outlives_agent = true}).has_value());
  make_older(root, std::chrono::hours(5));
  SandboxGc::remove(work_.path(), hours(2));
  ASSERT_TRUE(fs::exists(root));
  task.remove();
  SandboxGc::remove(work_.path(), hours(2));
  EXPECT_FALSE(fs::exists(root));
}

TEST_F(SandboxGcTest, ThatOfAnExecutorGoesWithAllOfItsTasksAndNotBefore) {
  const std::vector tasks{make_member("a"), make_member("b")};
  const std::string first = tasks[0].sandbox();
  for (const TaskFolder& task : tasks) {
    make_older(group_, std::chrono::hours(5));
    SandboxGc::remove(work_.path(), hours(2));
    ASSERT_TRUE(fs::exists(first)) << "there is still a task of its group";
    task.remove();
  }
  SandboxGc::remove(work_.path(), hours(2));
  ASSERT_TRUE(fs::exists(first)) << "its age counts from its beginning";
  make_older(group_, std::chrono::hours(3));
  SandboxGc::remove(work_.path(), hours(2));
  EXPECT_FALSE(fs::exists(group_));
}

TEST_F(SandboxGcTest, ThatOfATaskInAGroupDoesNotWaitForTheOthers) {
  const TaskFolder ended = make_member("ended");
  const TaskFolder goes_on = make_member("goes on");
  const std::string old = ended.sandbox();
  ended.remove();
  SandboxGc::remove(work_.path(), hours(2));
  ASSERT_TRUE(fs::exists(old)) << "its age counts from its beginning";
  for (const std::string& sandbox : {old, goes_on.sandbox()}) {
    make_older(sandbox, std::chrono::hours(3));
  }
  SandboxGc::remove(work_.path(), hours(2));
  EXPECT_FALSE(fs::exists(old));
  EXPECT_FALSE(fs::is_symlink(group_ + "/tasks/ended"));
  EXPECT_TRUE(fs::exists(group_ + "/tasks/goes%20on"));
}

// While a task is being launched, its sandbox is the only trace of it.
TEST_F(SandboxGcTest, ThatOfAnExecutorIsNeededAgainByATaskThatBegins) {
  make_member("a").remove();
  make_older(group_, std::chrono::hours(5));
  const auto sandbox = make_member_sandbox(group_, "b", std::nullopt);
  ASSERT_TRUE(sandbox.has_value()) << sandbox.error().message;
  SandboxGc::remove(work_.path(), hours(2));
  EXPECT_TRUE(fs::exists(*sandbox));
}

TEST(SandboxGc, TheFullerTheDiskTheSoonerTheyGo) {
  const SandboxGc::Options options{.delay = days(8), .headroom_milli = 125};
  EXPECT_EQ(SandboxGc::age_max(options, 0), days(7));
  EXPECT_EQ(SandboxGc::age_max(options, 0.5), days(3));
  EXPECT_EQ(SandboxGc::age_max(options, 0.875), Duration{});
  EXPECT_EQ(SandboxGc::age_max(options, 1), Duration{});
}

TEST(SandboxGc, InodesCountLikeBytes) {
  EXPECT_EQ(
      (DiskCapacity{.bytes = 8, .bytes_free = 6, .inodes = 8, .inodes_free = 1}).used_fraction(),
      0.875);
  EXPECT_EQ((DiskCapacity{.bytes = 8, .bytes_free = 6}).used_fraction(), 0.25);
}

}  // namespace
}  // namespace meseta
