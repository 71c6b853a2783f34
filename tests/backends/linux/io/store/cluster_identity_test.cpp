#include "backends/linux/io/store/cluster_identity.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "backends/linux/io/store/folder_registry.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

constexpr Time kNow{seconds(1'000'000'000).ns};

class ClusterIdentityTest : public testing::Test {
 protected:
  Result<ClusterIdentity> begin(Time now, ClusterId wanted = {}) {
    const auto claimed = FolderRegistry({.folder = folder_.path()})
                             .claim({wanted, read_identity(folder_.path()), now});
    if (!claimed) return refuse(claimed.error().message);
    EXPECT_TRUE(write_identity(folder_.path(), claimed->identity).has_value());
    return claimed->identity;
  }
  void lose(const char* file) { std::filesystem::remove(folder_.path(file)); }

  TempFolder folder_;
};

TEST_F(ClusterIdentityTest, SurvivesTheLossOfTheRegistryOrOfTheFile) {
  const ClusterId id = begin(kNow)->id;
  EXPECT_TRUE(id.valid());
  for (const char* const file : {"registry.db", "cluster"}) {
    lose(file);
    EXPECT_EQ(begin(kNow)->id, id) << file;
  }
}

TEST_F(ClusterIdentityTest, AnEpochIsNeverUsedTwice) {
  EXPECT_EQ(begin(kNow)->epoch, Epoch{1'000'000'000});
  EXPECT_EQ(begin(kNow)->epoch, Epoch{1'000'000'001});
  lose("registry.db");
  EXPECT_EQ(begin(kNow)->epoch, Epoch{1'000'000'002});
  EXPECT_EQ(begin(kNow + seconds(9))->epoch, Epoch{1'000'000'009});
  // The clock is wrong.
  EXPECT_EQ(begin(Time{})->epoch, Epoch{1'000'000'010});
  EXPECT_EQ(begin(kTimeMax)->epoch, Epoch{1'000'000'011});
}

TEST_F(ClusterIdentityTest, OnlyAnEmptyRegistryTakesAnotherId) {
  const ClusterId mine = begin(kNow)->id;
  const ClusterId other{mine.value == 7 ? 8U : 7U};
  EXPECT_THAT(next_identity({mine}, false, {other}, "").error().message,
              HasSubstr("belongs to the cluster " + to_string(mine)));
  EXPECT_EQ(next_identity({mine}, false, {mine}, "")->id, mine);
  EXPECT_EQ(begin(kNow, other)->id, other);
  EXPECT_EQ(begin(kNow)->id, other);
}

TEST_F(ClusterIdentityTest, IsFoundedBeforeTheFirstElection) {
  const auto id = ensure_cluster_id(folder_.path(), {});
  ASSERT_TRUE(id && id->valid());
  EXPECT_EQ(*ensure_cluster_id(folder_.path(), {}), *id);
  EXPECT_EQ(begin(kNow)->id, *id);
  EXPECT_EQ(*ensure_cluster_id(folder_.path(), ClusterId{9}), ClusterId{9});
}

TEST_F(ClusterIdentityTest, ADamagedFileCountsAsLost) {
  const ClusterId id = begin(kNow)->id;
  folder_.write("cluster", "nonsense");
  EXPECT_FALSE(read_identity(folder_.path()).id.valid());
  EXPECT_EQ(begin(kNow)->id, id);
}

}  // namespace
}  // namespace meseta
