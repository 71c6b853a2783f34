#include "backends/linux/io/os/folder_tree.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <unistd.h>

#include <filesystem>
#include <thread>
#include <vector>

#include "backends/linux/containers/isolators/disk_quota.hpp"
#include "tests/backends/linux/container_props.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

namespace fs = std::filesystem;

constexpr int kDepth = 1'500;
constexpr off_t kHidden = 16 << 20;  // More than the folders themselves use.

void hide_below(const std::string& root) {
  int here = open(root.c_str(), O_PATH | O_DIRECTORY);
  for (int i = 0; i < kDepth; ++i) {
    ASSERT_EQ(mkdirat(here, "deep", 0755), 0);
    const int below = openat(here, "deep", O_PATH | O_DIRECTORY);
    close(here);
    here = below;
  }
  const int hidden = openat(here, "hidden", O_WRONLY | O_CREAT, 0644);
  EXPECT_EQ(posix_fallocate(hidden, 0, kHidden), 0);
  close(hidden);
  close(here);
}

TEST(FolderTree, MayBeDeeperThanPathsAndDescriptorsAllow) {
  const TempFolder work;
  const std::string root = work.path("root");
  fs::create_directory(root);
  hide_below(root);
  rlimit files{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &files), 0);
  const rlimit few{.rlim_cur = 100, .rlim_max = files.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &few), 0);
  EXPECT_GE(disk_use({root}), std::uint64_t{kHidden});
  remove_tree(root);
  EXPECT_EQ(setrlimit(RLIMIT_NOFILE, &files), 0);
  EXPECT_FALSE(fs::exists(root));
}

TEST(FolderTree, RemovalKeepsHardLinksInOtherFolders) {
  const TempFolder work;
  work.write("theirs", std::string(1'000'000, 'x'));
  fs::create_directory(work.path("root"));
  for (int i = 0; i < 1'000; ++i) {
    fs::create_hard_link(work.path("theirs"), work.path("root/" + std::to_string(i)));
  }
  EXPECT_LT(disk_use({work.path("root")}), 2'000'000U);
  remove_tree(work.path("root"));
  EXPECT_FALSE(fs::exists(work.path("root")));
  EXPECT_EQ(fs::hard_link_count(work.path("theirs")), 1U);
  EXPECT_EQ(fs::file_size(work.path("theirs")), 1'000'000U);
}

// For example a home folder in a root file system that a task has created.
TEST(FolderTree, RemovalDoesNotEnterMounts) {
  NEEDS_ROOT();
  const TempFolder work;
  work.write("home/kept", "");
  fs::create_directories(work.path("root/home"));
  std::thread([&] {
    ASSERT_EQ(unshare(CLONE_NEWNS), 0);
    ASSERT_EQ(mount("", "/", nullptr, MS_REC | MS_PRIVATE, nullptr), 0);
    ASSERT_EQ(
        mount(work.path("home").c_str(), work.path("root/home").c_str(), nullptr, MS_BIND, nullptr),
        0);
    remove_tree(work.path("root"));
  }).join();
  EXPECT_TRUE(fs::exists(work.path("home/kept")));
}

TEST(FolderTree, AMovedFolderDoesNotLeadOutOfTheTree) {
  const TempFolder work;
  work.write("root/a/b/last", "");
  work.write("elsewhere/theirs", "");
  const auto move_it = [&](int, const std::string& name, const struct stat&) {
    if (name == "last") fs::rename(work.path("root/a/b"), work.path("elsewhere/b"));
  };
  std::vector<std::string> left;
  const auto look_around = [&](int folder, const char* name) {
    left.emplace_back(name);
    EXPECT_NE(faccessat(folder, "theirs", F_OK, 0), 0) << name;
  };
  visit_tree(work.path("root"), {.found = move_it, .left = look_around});
  EXPECT_EQ(left, (std::vector<std::string>{"b", "a", work.path("root")}));
}

}  // namespace
}  // namespace meseta
