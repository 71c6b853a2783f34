#include "backends/linux/io/os/processes.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

namespace meseta {
namespace {

TEST(Processes, CanHaveNamesWithAnyCharacters) {
  const auto process = parse_process_stat(
      "12 (a) R 1 (b) S 7 12 13 0 -1 4194560 1 2 3 4 100 20 30 4 20 0 3 0 55 9000 256 1844 1 1");
  ASSERT_TRUE(process.has_value());
  EXPECT_EQ(process->state, 'S');
  EXPECT_EQ(process->parent, 7);
  EXPECT_EQ(process->session, 13);
  EXPECT_EQ(process->user_ticks, 130U);
  EXPECT_EQ(process->system_ticks, 24U);
  EXPECT_EQ(process->threads, 3U);
  EXPECT_EQ(process->resident_pages, 256U);
  for (const char* const text : {"", "12 (a", "12 (a) R 1 2"}) {
    EXPECT_FALSE(parse_process_stat(text).has_value()) << text;
  }
}

TEST(Processes, AreAllOfTheComputer) {
  const auto all = read_processes();
  ASSERT_TRUE(all.contains(getpid()));
  EXPECT_EQ(all.at(getpid()).parent, getppid());
  EXPECT_EQ(all.at(getpid()).session, getsid(0));
}

}  // namespace
}  // namespace meseta
