#include "backends/linux/io/net/address.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace meseta {
namespace {

TEST(Address, IsAHostAndAPort) {
  const std::string longest(253, 'a');
  for (const std::string& good : {std::string("127.0.0.1:5050"), std::string("rack-1.example:1"),
                                  std::string("::1:65535"), longest + ":1"}) {
    EXPECT_TRUE(is_address(good)) << good;
  }
  for (const std::string& bad :
       {std::string(""), std::string("a"), std::string("a:"), std::string(":1"), std::string("a:0"),
        std::string("a:65536"), std::string("a:1x"), std::string("a b:1"), std::string("a/b:1"),
        std::string("a@b:1"), std::string("a\n:1"), longest + "a:1"}) {
    EXPECT_FALSE(is_address(bad)) << bad;
  }
}

TEST(Address, AListNeedsOnlyValidAddresses) {
  EXPECT_THAT(*parse_addresses("a:1,b:2"), testing::ElementsAre("a:1", "b:2"));
  for (const char* const bad :
       {"", "a:1,", ",a:1", "a:1,,b:2", "a:1 b:2", "unix://", "unix://a", "unix:/a", "/a"}) {
    EXPECT_FALSE(parse_addresses(bad)) << bad;
  }
}

TEST(Address, MayBeASocketFile) {
  EXPECT_THAT(*parse_addresses("unix:///a b,c:1"), testing::ElementsAre("unix:///a b", "c:1"));
  EXPECT_EQ(socket_path("unix:///a b"), "/a b");
  EXPECT_EQ(socket_path("a:1"), "");
  EXPECT_EQ(host_header("unix:///a b"), "localhost");
  EXPECT_EQ(host_header("a:1"), "a:1");
  EXPECT_FALSE(is_address("unix:///a")) << "others could not call it";
}

TEST(Address, AListHasAMaximumLength) {
  std::string list = "a:1";
  for (std::size_t i = 1; i < kAddressesMax; ++i) list += ",a:1";
  EXPECT_EQ(parse_addresses(list)->size(), kAddressesMax);
  EXPECT_FALSE(parse_addresses(list + ",a:1"));
}

}  // namespace
}  // namespace meseta
