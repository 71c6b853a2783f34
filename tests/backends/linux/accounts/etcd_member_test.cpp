#include "backends/linux/accounts/etcd_member.hpp"

#include <gmock/gmock.h>

namespace meseta::accounts {
namespace {

TEST(EtcdVersions, AMemberHasTheMinorReleaseOfItsClusterOrTheNextOne) {
  for (const char* const own : {"3.5.0", "3.5.21", "3.6.1", "", "unknown"})
    EXPECT_TRUE(check_etcd_versions(own, "3.5.0")) << own;
  for (const char* const own : {"3.4.23", "3.7.0", "4.5.0"}) {
    const auto checked = check_etcd_versions(own, "3.5.0");
    ASSERT_FALSE(checked) << own;
    EXPECT_THAT(checked.error().message,
                testing::AllOf(testing::HasSubstr(own), testing::HasSubstr("etcd 3.5 ")));
  }
  EXPECT_TRUE(check_etcd_versions("3.4.23", ""));
  EXPECT_FALSE(check_etcd_versions("3.3.15", ""));
}

}  // namespace
}  // namespace meseta::accounts
