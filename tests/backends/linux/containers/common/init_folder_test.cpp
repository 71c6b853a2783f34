#include "backends/linux/containers/common/init_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

// A signal to 0 or -1 would reach the agent itself, or every process.
TEST(InitFolder, OnlyThePidOfOneProcessIsRead) {
  const TempFolder work;
  const InitFolder folder(work.path());
  EXPECT_EQ(folder.pid(), std::nullopt);
  for (const char* const text : {"", "x", "0", "-1"}) {
    std::ofstream(work.path("pid")) << text;
    EXPECT_EQ(folder.pid(), std::nullopt) << text;
  }
  std::ofstream(work.path("pid")) << "17";
  EXPECT_EQ(folder.pid(), 17);
}

TEST(InitFolder, AStatusIsReadAsAnInitWritesIt) {
  const auto killed = parse_init_status("killed signaled 15");
  ASSERT_TRUE(killed.has_value());
  EXPECT_TRUE(killed->killed);
  EXPECT_EQ(killed->how, InitStatus::How::Signaled);
  EXPECT_EQ(killed->code, 15);
  EXPECT_EQ(parse_init_status("unlaunchable no such file")->message, "no such file");
  EXPECT_EQ(parse_init_status("exited 3")->code, 3);
  for (const char* const text : {"", "exited", "killed", "gone 3"}) {
    EXPECT_FALSE(parse_init_status(text).has_value()) << text;
  }
}

}  // namespace
}  // namespace meseta
