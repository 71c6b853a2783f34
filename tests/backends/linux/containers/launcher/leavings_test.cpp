// Containers leave nothing behind on their host.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <sstream>

#include "backends/linux/io/os/read_file.hpp"
#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

std::size_t count_folders(const std::filesystem::path& parent) {
  std::error_code error;
  const std::filesystem::directory_iterator entries(parent, error);
  return static_cast<std::size_t>(std::count_if(
      begin(entries), end(entries), [](const auto& entry) { return entry.is_directory(); }));
}

// Only those of the test.
constexpr const char* kCgroupsRoot = "meseta-leavings";

// The host's resources of containers: mounts, cgroups, open files, and child processes including
// ended ones. Other tests make mounts too, so only those from or to `work` count.
std::array<std::size_t, 4> count_leavings(const std::string& work) {
  std::size_t mounts = 0;
  std::istringstream lines(read_file("/proc/self/mountinfo").value_or(""));
  const std::string name = std::filesystem::path(work).filename();
  for (std::string line; std::getline(lines, line);) {
    if (line.find(name) != std::string::npos) ++mounts;
  }
  std::size_t cgroups = 0;
  for (const auto& hierarchy : std::filesystem::directory_iterator("/sys/fs/cgroup")) {
    cgroups += count_folders(hierarchy.path() / kCgroupsRoot);
  }
  const std::filesystem::directory_iterator files("/proc/self/fd");
  std::size_t processes = 0;
  for (const auto& thread : std::filesystem::directory_iterator("/proc/self/task")) {
    std::istringstream its(read_file(thread.path() / "children").value_or(""));
    processes += static_cast<std::size_t>(std::distance(std::istream_iterator<int>(its), {}));
  }
  return {mounts, cgroups, static_cast<std::size_t>(std::distance(begin(files), end(files))),
          processes};
}

constexpr const char* kOwnFolder =
    R"("volumes": [{"container_path": "/var/tmp", "host_path": "own", "mode": "RW"}])";

// The variable LAUNCHES is their number.
TEST(Containers, LeaveNothingBehind) {
  NEEDS_ROOT();
  const char* const asked = std::getenv("LAUNCHES");
  const int launches = asked == nullptr ? 20 : std::atoi(asked);
  ContainerHost host(
      "namespaces/pid,namespaces/ipc,filesystem/shared,cgroups/cpu,cgroups/mem,cgroups/pids",
      {.cgroups_root = kCgroupsRoot});
  const auto before = count_leavings(host.work().path());
  for (int i = 0; i < launches; ++i) {
    ASSERT_EQ(host.run("true", kOwnFolder).end.state, TaskState::Finished) << i;
  }
  // The end of the last container is reported before its files are closed.
  for (int i = 0; i < 1'000 && count_leavings(host.work().path()) != before; ++i) {
    EXPECT_FALSE(host.heard<TaskEnded>(milliseconds(10)));
  }
  EXPECT_EQ(count_leavings(host.work().path()), before);
}

}  // namespace
}  // namespace meseta
