#include "backends/linux/containers/containerizers/confinement.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

namespace meseta {
namespace {

TEST(Confinement, AnImageGetsAWholeDiskOnlyBelowAFolderThatOthersCannotPass) {
  if (geteuid() != 0) GTEST_SKIP() << "needs root";
  // Not in TMPDIR, which can be closed to other users. mkdtemp() fills in the name.
  std::string disks = P_tmpdir "/meseta-XXXXXX";
  ASSERT_NE(mkdtemp(disks.data()), nullptr);
  const PlannedVolume volume{.id = "v", .folder = disks + "/first", .whole_disk = true};
  api::Container wants;
  wants.confined = true;
  wants.image = "box";
  EXPECT_TRUE(hide_volume(volume, wants, std::nullopt));
  chmod(disks.c_str(), 0755);
  const auto open = hide_volume(volume, wants, std::nullopt);
  wants.confined = false;
  EXPECT_TRUE(hide_volume(volume, wants, std::nullopt));
  std::filesystem::remove(disks);
  ASSERT_FALSE(open);
  EXPECT_NE(open.error().message.find("mode 700"), std::string::npos);
}

}  // namespace
}  // namespace meseta
