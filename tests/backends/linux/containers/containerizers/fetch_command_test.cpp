#include "backends/linux/containers/containerizers/fetch_command.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta::fetch_command_test {
namespace {

// Returns the URI that the fetcher is given.
std::string fetched(const std::string& uri, const std::string& home = "/srv") {
  api::Command::File file{.uri = uri};
  file.extract = false;
  return fetch_command("/bin/", {file}, {.frameworks_home = home}, std::nullopt).back();
}

TEST(FetchCommand, ARelativeUriStartsInTheHomeOfFrameworks) {
  EXPECT_EQ(fetched("a/b..c"), "/srv/a/b..c");
  EXPECT_EQ(fetched(" \ta#sha256=00", "/srv/"), "/srv/a#sha256=00");
  EXPECT_EQ(fetched("a", ""), "a");
}

TEST(FetchCommand, OtherUrisStayAsTheyAre) {
  for (const char* const uri : {"/a", " /a", "file://a", "http://host/a", "odd://a", "", " "})
    EXPECT_EQ(fetched(uri), uri);
}

TEST(FetchCommand, ARelativeUriCannotLeaveTheHomeOfFrameworks) {
  for (const char* const uri : {"..", "../a", " ../a", "a/../../b", "a/..#sha256=00"})
    EXPECT_EQ(fetched(uri), uri);
}

}  // namespace
}  // namespace meseta::fetch_command_test
