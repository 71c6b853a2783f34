#include "backends/linux/containers/private_network/hosts_file.hpp"

#include <gtest/gtest.h>

#include "backends/linux/io/os/read_file.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta::private_network {
namespace {

TEST(HostsFile, LinesThatStayKeepTheirPlaceAndTheFileStaysSmall) {
  const TempFolder folder;
  const std::string path = folder.path("hosts");
  ASSERT_TRUE(update_hosts_file(path, {"10.0.0.1 old", "10.0.0.2 db"}));
  ASSERT_TRUE(update_hosts_file(path, {"10.0.0.3 new", "10.0.0.2 db"}));
  EXPECT_EQ(read_file(path).value_or(""), "#0.0.0.1 old\n10.0.0.2 db\n10.0.0.3 new\n");
  for (int i = 0; i < 200; ++i)
    ASSERT_TRUE(update_hosts_file(path, {std::to_string(i) + std::string(1'000, 'x')}));
  EXPECT_LT(read_file(path).value_or("").size(), 70'000U);
}

}  // namespace
}  // namespace meseta::private_network
