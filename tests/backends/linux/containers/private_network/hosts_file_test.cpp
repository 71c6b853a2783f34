#include "backends/linux/containers/private_network/hosts_file.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>

#include <csignal>
#include <filesystem>
#include <fstream>

#include "backends/linux/containers/common/resolver_lines.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta::private_network {
namespace {

bool updates_hosts(const std::string& path, const std::vector<std::string>& lines) {
  return update_hosts_file(path, lines).value_or(false);
}

TEST(HostsFile, LinesThatStayKeepTheirPlaceAndTheFileStaysSmall) {
  const TempFolder folder;
  const std::string path = folder.path("hosts");
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.1 old", "10.0.0.2 db"}));
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.3 new", "10.0.0.2 db"}));
  EXPECT_EQ(read_file(path).value_or(""), "#0.0.0.1 old\n10.0.0.2 db\n10.0.0.3 new\n");
  for (int i = 0; i < 200; ++i)
    ASSERT_TRUE(updates_hosts(path, {std::to_string(i) + std::string(1'000, 'x')}));
  EXPECT_LT(read_file(path).value_or("").size(), 70'000U);
}

TEST(HostsFile, WhatAProgramAddsOutlastsAllUpdates) {
  const TempFolder folder;
  const std::string path = folder.path("hosts");
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.1 old"}));
  std::ofstream(path, std::ios::app) << "# mine\n10.0.0.1 printer";
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.2 new"}));
  EXPECT_EQ(read_file(path).value_or(""), "#0.0.0.1 old\n# mine\n10.0.0.1 printer\n10.0.0.2 new\n");
  for (int i = 0; i < 100; ++i)
    ASSERT_TRUE(updates_hosts(path, {std::to_string(100 + i) + std::string(1'000, 'x')}));
  const std::string text = read_file(path).value_or("");
  EXPECT_EQ(text.find("0.0.0.1 old"), std::string::npos);
  EXPECT_NE(text.find("\n# mine\n10.0.0.1 printer\n"), std::string::npos);
}

TEST(HostsFile, AllLinesOfAnEarlierReleaseAreTheAgents) {
  const TempFolder folder;
  const std::string path = folder.path("hosts");
  std::ofstream(path) << "10.0.0.1 old\n10.0.0.2 db\n";
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.2 db"}));
  EXPECT_EQ(read_file(path).value_or(""), "#0.0.0.1 old\n10.0.0.2 db\n");
}

TEST(HostsFile, AHugeFileIsNotReadAndALinkIsNotFollowed) {
  const TempFolder folder;
  const std::string path = folder.path("hosts");
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.2 db"}));
  std::ofstream(path, std::ios::app) << std::string(kAddedHostsBytesMax, 'x');
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.2 db"}));
  EXPECT_GT(std::filesystem::file_size(path), kAddedHostsBytesMax);
  std::filesystem::resize_file(path, std::uint64_t{1} << 38U);
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.2 db"}));
  EXPECT_EQ(read_file(path).value_or(""), "10.0.0.2 db\n");
  std::filesystem::create_symlink(path, folder.path("link"));
  EXPECT_FALSE(update_hosts_file(folder.path("link"), {}));
}

TEST(HostsFile, ALeaseOnlyPutsTheUpdateOff) {
  const TempFolder folder;
  const std::string path = folder.path("hosts");
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.1 old"}));
  {
    const Descriptor held(open(path.c_str(), O_RDONLY | O_CLOEXEC));
    fcntl(held.get(), F_SETSIG, SIGURG);  // Unlike SIGIO, it is ignored by default.
    if (fcntl(held.get(), F_SETLEASE, F_RDLCK) != 0) GTEST_SKIP() << "there are no leases here";
    EXPECT_FALSE(update_hosts_file(path, {"10.0.0.2 new"}).value_or(true));
  }
  ASSERT_TRUE(updates_hosts(path, {"10.0.0.2 new"}));
  EXPECT_EQ(read_file(path).value_or(""), "#0.0.0.1 old\n10.0.0.2 new\n");
}

TEST(ResolverLines, ReplaceOnlyTheLinesWithTheirKeyword) {
  const std::string host =
      "nameserver\t192.0.2.1\nnameserver 192.0.2.2\ndomain lan\noptions rotate";
  EXPECT_EQ(with_resolver_lines(host, {}), host);
  EXPECT_EQ(with_resolver_lines(host, {"nameserver ::1"}),
            "domain lan\noptions rotate\nnameserver ::1\n");
  EXPECT_EQ(with_resolver_lines(host, {"search .", "options ndots:2"}),
            "nameserver\t192.0.2.1\nnameserver 192.0.2.2\noptions ndots:2\n");
}

}  // namespace
}  // namespace meseta::private_network
