#include "backends/linux/io/net/redirect.hpp"

#include <gtest/gtest.h>

namespace meseta {
namespace {

std::string place(const std::string& path, const std::string& query = "") {
  const HttpResponse response = redirect_to_leader({.path = path, .query = query}, "leader:5050");
  EXPECT_EQ(response.status, 307U);
  return response.headers.back().second;
}

TEST(Redirect, KeepsThePathAndTheQuery) {
  EXPECT_EQ(place("/state"), "//leader:5050/state");
  EXPECT_EQ(place("/master/tasks", "limit=1"), "//leader:5050/master/tasks?limit=1");
}

TEST(Redirect, APathCannotChangeTheHost) {
  EXPECT_EQ(place("@elsewhere/state"), "//leader:5050");
  EXPECT_EQ(place(".elsewhere/state"), "//leader:5050");
}

}  // namespace
}  // namespace meseta
