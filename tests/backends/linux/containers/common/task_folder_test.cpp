#include "backends/linux/containers/common/task_folder.hpp"

#include <gtest/gtest.h>

#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

TEST(TaskFolder, ANameCannotLeadOutOfIt) {
  const TempFolder work;
  for (const char* const name : {"..", ".", "../../x", "a/b", "/etc", "a b", "\n", "%2E%2E"}) {
    const TaskFolder folder(work.path(), {1, 2}, Text(name));
    const std::filesystem::path path = folder.path();
    EXPECT_EQ(path.parent_path(), work.path("meta/0000000000000001-0002")) << name;
    EXPECT_EQ(path, path.lexically_normal()) << name;
    ASSERT_TRUE(folder.make({.sandbox = "s", .outlives_agent = true}).has_value()) << name;
  }
  EXPECT_NE(TaskFolder(work.path(), {1, 2}, Text("..")).path(),
            TaskFolder(work.path(), {1, 2}, Text("%2E.")).path());
}

TEST(TaskFolder, OthersMayNotLookIntoIt) {
  const TempFolder work;
  const TaskFolder folder(work.path(), {1, 2}, Text("t"));
  ASSERT_TRUE(folder.make({.sandbox = "s", .outlives_agent = true}).has_value());
  EXPECT_EQ(std::filesystem::status(folder.path()).permissions(),
            std::filesystem::perms::owner_all);
}

TEST(TaskFolder, WhatShouldHaveEndedIsFoundWhateverItsName) {
  const TempFolder work;
  ASSERT_TRUE(TaskFolder(work.path(), {1, 2}, Text("ends"))
                  .make({.sandbox = "s", .outlives_agent = true})
                  .has_value());
  EXPECT_TRUE(TaskFolder::leftovers(work.path()).empty());
  const TaskFolder mortal(work.path(), {1, 2}, Text("status"));
  ASSERT_TRUE(mortal.make({.sandbox = "s", .outlives_agent = false}).has_value());
  ASSERT_EQ(TaskFolder::leftovers(work.path()).size(), 1U);
  EXPECT_EQ(TaskFolder::leftovers(work.path())[0].path(), mortal.path());
}

TEST(TaskFolder, WhatIsPutAwayIsNotTheNextOfItsName) {
  const TempFolder work;
  const TaskFolder folder(work.path(), {1, 2}, Text("t"));
  for (int i = 0; i < 2; ++i) {  // At first there is none.
    const TaskFolder old = folder.move_aside();
    ASSERT_TRUE(folder.make({.sandbox = "s", .outlives_agent = true}).has_value());
    old.remove();
    EXPECT_TRUE(std::filesystem::exists(folder.path()));
    EXPECT_EQ(TaskFolder::leftovers(work.path(), true).size(), 1U);
  }
}

TEST(TaskFolder, ACopyIsDropped) {
  const TempFolder all;
  const std::string sandbox = all.path("original/runs/c1");
  std::filesystem::create_directories(sandbox);
  const TaskFolder folder(all.path("original"), {1, 2}, Text("t"));
  ASSERT_TRUE(folder.make({.sandbox = sandbox, .outlives_agent = true}).has_value());
  constexpr auto kAll =
      std::filesystem::copy_options::recursive | std::filesystem::copy_options::copy_symlinks;
  std::filesystem::copy(all.path("original"), all.path("copy"), kAll);
  TaskFolder::drop_copies(all.path("copy"));
  EXPECT_TRUE(TaskFolder::leftovers(all.path("copy"), true).empty());

  // Whatever path leads there.
  std::filesystem::create_directory_symlink(all.path("original"), all.path("link"));
  for (const char* const work : {"original", "link"}) TaskFolder::drop_copies(all.path(work));
  EXPECT_TRUE(folder.exists());

  std::filesystem::rename(all.path("original"), all.path("moved"));
  TaskFolder::drop_copies(all.path("moved"));
  EXPECT_EQ(TaskFolder::leftovers(all.path("moved"), true).size(), 1U);
}

TEST(TaskFolder, TellsTheNextAgentWhichContainerThereIsAndWhatRunsIt) {
  const TempFolder work;
  const TaskFolder folder(work.path(), {1, 2}, Text("t"));
  EXPECT_FALSE(folder.exists());
  ASSERT_TRUE(folder.make({.sandbox = "runs/c1", .containerizer = "mesos"}).has_value());
  EXPECT_TRUE(folder.exists());
  EXPECT_EQ(folder.container(), "c1");
  EXPECT_EQ(folder.containerizer(), "mesos");
  folder.remove();
  EXPECT_FALSE(folder.exists());
}

}  // namespace
}  // namespace meseta
