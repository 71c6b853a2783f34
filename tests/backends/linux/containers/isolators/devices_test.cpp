// The devices that a container can use, tested from inside.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "backends/linux/containers/isolators/devices_cgroup.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

// The kernel's log and a disk, which need not exist, under names that are not in /dev.
class HostDevices {
 public:
  HostDevices() {
    EXPECT_EQ(mknod((path_ + "log").c_str(), S_IFCHR | 0600, makedev(1, 11)), 0) << path_;
    EXPECT_EQ(mknod((path_ + "disk").c_str(), S_IFBLK | 0600, makedev(99, 0)), 0) << path_;
  }
  ~HostDevices() {
    ::unlink((path_ + "log").c_str());
    ::unlink((path_ + "disk").c_str());
  }
  HostDevices(const HostDevices&) = delete;
  HostDevices& operator=(const HostDevices&) = delete;

  [[nodiscard]] std::string tries() const {
    return "export LC_ALL=C; head -c 3 /dev/zero | wc -c; head -c 0 " + path_ + "log; head -c 0 " +
           path_ + "disk; mknod disk b 8 0; mknod block b 1 3; mknod null c 1 3 && echo made";
  }

 private:
  std::string path_ = "/dev/meseta-test-" + std::to_string(getpid()) + "-";
};

void expect_harmless_only(const std::string& told) {
  EXPECT_THAT(told, HasSubstr("3\n"));
  EXPECT_THAT(told, HasSubstr("-log' for reading: Operation not permitted"));
  EXPECT_THAT(told, HasSubstr("-disk' for reading: Operation not permitted"));
  EXPECT_THAT(told, HasSubstr("disk: Operation not permitted"));
  EXPECT_THAT(told, HasSubstr("block: Operation not permitted"));
  EXPECT_THAT(told, HasSubstr("made"));
}

TEST(Devices, ThatDoHarmAreNotForContainers) {
  NEEDS_ROOT();
  const HostDevices devices;
  ContainerHost host("cgroups/devices");
  expect_harmless_only(host.run(devices.tries()).out);
}

// If there are cgroups of both versions, an agent prefers version 1.
TEST(Devices, AreKeptFromCgroupsOfVersionTwoByAProgram) {
  NEEDS_ROOT();
  std::ifstream mounts("/proc/self/mountinfo");
  std::string second;
  for (std::string line; std::getline(mounts, line);) {
    if (line.find(" - cgroup2 ") != std::string::npos) second += line + "\n";
  }
  // The first options in a line are those of the mount, and begin with `rw` or `ro`.
  if (second.find(" rw") >= second.find(" - cgroup2 ")) {
    GTEST_SKIP() << "needs a writable mount of cgroups of version 2";
  }
  const auto controller = Cgroups(second, "meseta").enable("devices");
  ASSERT_TRUE(controller.has_value()) << controller.error().message;
  ContainerPlan plan;
  const ContainerConfig container{.id = "test-" + std::to_string(getpid())};
  ASSERT_TRUE(DevicesCgroup(*controller).prepare(container, plan).has_value());

  const HostDevices devices;
  const TempFolder work;
  work.write("plan", to_text(plan));
  EXPECT_EQ(run_init(".", work.path(), "sh -c '" + devices.tries() + "' >told 2>&1"), 0);
  EXPECT_EQ(read_file(work.path("status")), "exited 0");
  expect_harmless_only(read_file(work.path("told")).value_or(""));
  remove_container(plan);
}

}  // namespace
}  // namespace meseta
