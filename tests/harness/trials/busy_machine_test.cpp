// How trials share a machine: their time, and how many start.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <vector>

#include "backends/linux/io/os/temporary_folder.hpp"
#include "harness/trials/fair_clock.hpp"
#include "harness/trials/machine_capacity.hpp"

namespace meseta::harness::busy_machine_test {
namespace {

constexpr std::int64_t kMegabyte = 1 << 20;

Duration after_100_ticks(Duration apart, Duration excused) {
  FairClock clock;
  for (int i = 0; i < 100; ++i) {
    clock.excuse(excused);
    clock.tick(apart * i);
  }
  return clock.now(apart * 100) - Time{};
}

TEST(FairClock, LateTicksDoNotCount) {
  EXPECT_EQ(after_100_ticks(FairClock::kTick, {}), seconds(10));
  EXPECT_EQ(after_100_ticks(minutes(1), {}), seconds(10));
}

TEST(FairClock, WaitingSlowsItToATenthAtMost) {
  EXPECT_EQ(after_100_ticks(FairClock::kTick, FairClock::kTick / 2), seconds(5));
  EXPECT_EQ(after_100_ticks(FairClock::kTick, hours(1)), seconds(1));
}

// On 2 processors and 4 GB, of 64.
std::size_t admitted(const TrialLoad& each) {
  std::vector<TrialLoad> running;
  MachineCapacity room{.cpus_milli = 2'000, .free_bytes = 4'096 * kMegabyte};
  while (running.size() < 64 && has_room(room, running, each.memory_bytes)) {
    running.push_back(each);
    room.free_bytes -= each.memory_bytes;
  }
  return running.size();
}

TEST(MachineCapacity, SmallTrialsAndThoseThatSleepAllRun) {
  EXPECT_EQ(admitted({.subscribed = true, .ran_milli = 10, .memory_bytes = 20 * kMegabyte}), 64);
  EXPECT_EQ(admitted({.subscribed = false}), 64);
}

TEST(MachineCapacity, LargeAndBusyTrialsTakeTurns) {
  EXPECT_EQ(admitted({.subscribed = true, .memory_bytes = 500 * kMegabyte}), 5);
  EXPECT_EQ(admitted({.subscribed = true, .ran_milli = 200}), 7);
  EXPECT_EQ(admitted({.ran_milli = 500, .waited_milli = 500}), 4);
}

TEST(MachineCapacity, ACrowdedMachineStillMakesProgress) {
  EXPECT_EQ(admitted({.subscribed = true, .waited_milli = 900}), 2);
  EXPECT_EQ(admitted({.memory_bytes = 9'000 * kMegabyte}), 1);
}

TEST(MachineCapacity, TheTightestCgroupOfEitherVersionCounts) {
  const auto folder = TemporaryFolder::make().value();
  const auto write = [&](const std::string& name, const char* text) {
    const std::filesystem::path path = folder->path() + name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path) << text << "\n";
  };
  const auto expect = [&](std::int64_t cpus_milli, std::int64_t free_bytes) {
    EXPECT_EQ(read_machine_capacity(folder->path()).cpus_milli, cpus_milli);
    EXPECT_EQ(read_machine_capacity(folder->path()).free_bytes, free_bytes);
  };
  write("/proc/meminfo", "MemFree: 1 kB\nMemAvailable:   10 kB");
  write("/proc/self/cgroup", "4:memory:/c\n2:cpu,cpuacct:/c\n0::/a/b");
  write("/sys/fs/cgroup/a/b/cpu.max", "max 100000");
  write("/sys/fs/cgroup/a/b/memory.max", "max");
  write("/sys/fs/cgroup/a/cpu.max", "50000 100000");
  expect(500, 10'240);
  write("/sys/fs/cgroup/a/memory.max", "9000");
  write("/sys/fs/cgroup/a/memory.stat", "anon 1000\nfile 7000");
  expect(500, 8'000);
  write("/sys/fs/cgroup/memory/c/memory.limit_in_bytes", "5000");
  write("/sys/fs/cgroup/memory/c/memory.stat", "active_anon 5\ntotal_rss 1000");
  write("/sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "25000");
  write("/sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000");
  expect(250, 4'000);
}

}  // namespace
}  // namespace meseta::harness::busy_machine_test
