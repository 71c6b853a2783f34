#include <gtest/gtest.h>

#include <fstream>

#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

// Reading a file fills the page cache, also for its holes. The kernel can free that memory.
TEST(Containers, TellHowOftenMemoryWasHardToFind) {
  NEEDS_ROOT();
  ContainerHost host("cgroups/mem");
  host.launch(
      "until [ -e go ]; do sleep 0.01; done; truncate -s 200M file; cat file > /dev/null; "
      "sleep 1000");
  ASSERT_TRUE(host.heard<TaskStarted>());
  const auto times = [&host] { return host.usage().mem_low_pressure_counter; };
  EXPECT_EQ(times(), 0U);
  const std::ofstream go(host.sandbox() + "/go");
  for (int i = 0; i < 10'000 && times() == 0U; ++i) usleep(1000);
  EXPECT_GT(times(), 0U);
  host.kill();
  EXPECT_EQ(host.end().end.state, TaskState::Killed);
}

}  // namespace
}  // namespace meseta
