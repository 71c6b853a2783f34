#include "backends/linux/containers/common/sandbox.hpp"

#include <grp.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/backends/linux/container_host.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

TEST(Sandbox, WhatIsFetchedForAUserLiesInAFolderOfHisOwn) {
  NEEDS_ROOT();
  const TempFolder work;
  const Owner owner{.uid = 1234, .gid = 1234, .groups = {}};
  for (int i = 0; i < 2; ++i) {
    const std::string folder = fetch_cache_of(owner, work.path("fetched"));
    EXPECT_EQ(folder, work.path("fetched/1234"));
    struct stat about {};
    ASSERT_EQ(stat(folder.c_str(), &about), 0);
    EXPECT_EQ(about.st_uid, 1234U);
    EXPECT_EQ(about.st_mode, S_IFDIR | 0700U);
  }
}

// If another user has created the folder first, it is not used (fetch/cache_entry.hpp).
TEST(Sandbox, AFolderThatSomebodyElseHasMadeIsNotGivenAway) {
  NEEDS_ROOT();
  const TempFolder work;
  std::filesystem::create_directory(work.path("1234"));
  const std::string folder =
      fetch_cache_of(Owner{.uid = 1234, .gid = 1234, .groups = {}}, work.path());
  struct stat about {};
  ASSERT_EQ(stat(folder.c_str(), &about), 0);
  EXPECT_EQ(about.st_uid, 0U);
}

TEST(Sandbox, NoNameOfAnExecutorLeadsOutOfTheirFolder) {
  const TempFolder work;
  const std::filesystem::path all = work.path("slaves/agent/frameworks/framework/executors");
  for (const char* const name : {"..", ".", "../../x", "a/b", "/etc"}) {
    const auto made = make_sandbox({work.path(), "agent", "framework", name}, std::nullopt);
    ASSERT_TRUE(made.has_value()) << made.error().message;
    const std::filesystem::path path = *made;
    EXPECT_EQ(path.parent_path().parent_path().parent_path(), all) << name;
    EXPECT_EQ(path, path.lexically_normal()) << name;
  }
}

// The result of access(2) for that user.
bool may(unsigned uid, int what, const std::string& path) {
  const pid_t he = fork();
  if (he == 0) {
    const bool is_he = setgroups(0, nullptr) == 0 && setgid(uid) == 0 && setuid(uid) == 0;
    _exit(is_he && access(path.c_str(), what) == 0 ? 0 : 1);
  }
  int status = 0;
  return waitpid(he, &status, 0) == he && status == 0;
}

TEST(Sandbox, OfATaskInAGroupIsInThatOfItsExecutor) {
  const TempFolder work;
  const std::string group = new_sandbox_path({work.path(), "agent", "framework", "group"});
  for (int i = 0; i < 2; ++i) {  // A later task can have the same id.
    const auto made = make_member_sandbox(group, "../a", std::nullopt);
    ASSERT_TRUE(made.has_value()) << made.error().message;
    EXPECT_EQ(executor_sandbox(*made), group);
    EXPECT_EQ(std::filesystem::canonical(group + "/tasks/%2E.%2Fa"),
              std::filesystem::canonical(*made));
  }
  EXPECT_EQ(std::filesystem::canonical(std::filesystem::path(group).parent_path() / "latest"),
            std::filesystem::canonical(group));
  EXPECT_EQ(executor_sandbox(group), "");
}

TEST(Sandbox, OfAnExecutorLetsItsTasksPassAndNobodyElse) {
  NEEDS_ROOT();
  const TempFolder work;
  ASSERT_EQ(chmod(work.path().c_str(), 0755), 0);
  const std::string group = new_sandbox_path({work.path(), "agent", "framework", "group"});
  const auto make = [&](const char* task, unsigned uid) {
    return make_member_sandbox(group, task, Owner{.uid = uid, .gid = uid, .groups = {}}).value();
  };
  const std::string first = make("a", 1234);
  const std::string second = make("b", 1235);
  std::filesystem::create_directory(group + "/shared");
  ASSERT_EQ(chmod((group + "/shared").c_str(), 0777), 0);
  EXPECT_TRUE(may(1234, W_OK, first));
  EXPECT_TRUE(may(1235, W_OK, second));
  EXPECT_TRUE(may(1235, W_OK, group + "/tasks/b"));
  EXPECT_FALSE(may(1234, R_OK, second));
  for (const char* const folder : {"", "/containers", "/tasks"}) {
    EXPECT_FALSE(may(1234, W_OK, group + folder)) << folder;
  }
  EXPECT_FALSE(may(1236, F_OK, group + "/shared")) << "a stranger finds what tasks share";
}

}  // namespace
}  // namespace meseta
