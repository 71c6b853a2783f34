#include "backends/linux/io/os/access_list.hpp"

#include <gtest/gtest.h>
#include <sys/xattr.h>

#include <cerrno>
#include <filesystem>
#include <set>
#include <string>

#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

TEST(AccessList, UsersAreAddedToAFolderButNotThroughALink) {
  const TempFolder folder;
  if (getxattr(folder.path().c_str(), "system.posix_acl_access", nullptr, 0) < 0 &&
      errno == ENOTSUP) {
    GTEST_SKIP() << "needs a file system with access lists";
  }
  EXPECT_TRUE(users_with_traversal(folder.path()).empty());
  for (const unsigned uid : {4'000'000'000U, 0U, 1234U, 0U}) allow_traversal(folder.path(), uid);
  std::filesystem::create_directory_symlink(".", folder.path("link"));
  allow_traversal(folder.path("link"), 7);

  EXPECT_EQ(users_with_traversal(folder.path()), (std::set{0U, 1234U, 4'000'000'000U}));
  EXPECT_TRUE(users_with_traversal(folder.path("link")).empty());
  EXPECT_EQ(std::filesystem::status(folder.path()).permissions(), std::filesystem::perms{0710});
}

}  // namespace
}  // namespace meseta
