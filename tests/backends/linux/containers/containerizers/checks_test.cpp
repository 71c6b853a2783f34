// Health checks by commands for a task that is a plain process.
#include "backends/linux/containers/containerizers/checks.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <csignal>

#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

class ChecksTest : public testing::Test {
 protected:
  void launch(const std::string& command) {
    host_.launch(command);
    ASSERT_TRUE(host_.heard<TaskStarted>());
  }
  ContainerHost host_{"", {}, "process"};
};

TEST_F(ChecksTest, ACommandRunsWhereItsTaskDoesAndSaysWhatItHasToSayThere) {
  launch("exec sleep 1000");
  EXPECT_EQ(host_.check("echo $MESOS_TASK_ID in $PWD; exit 3"), 3);
  host_.kill();
  const ContainerHost::Ran ran = host_.end();
  EXPECT_THAT(ran.out, HasSubstr("t in " + ran.sandbox));
}

TEST_F(ChecksTest, OneThatTakesTooLongIsEndedWithAllItHasStarted) {
  launch("exec sleep 1000");
  EXPECT_EQ(host_.check("setsid sleep 1000 & echo $! > child; wait", seconds(1)), std::nullopt);
  const std::string child = *read_file(host_.sandbox() + "/child");
  EXPECT_FALSE(std::filesystem::exists("/proc/" + child.substr(0, child.find('\n'))));
}

TEST_F(ChecksTest, OneThatGoesOnIsEndedWithItsTask) {
  launch("until [ -e child ]; do sleep 0.01; done");
  host_.begin_check("echo $$ > child.new; mv child.new child; exec sleep 1000");
  const ContainerHost::Ran ran = host_.end();
  EXPECT_EQ(ran.end.state, TaskState::Finished);
  const std::string child = *read_file(ran.sandbox + "/child");
  EXPECT_FALSE(std::filesystem::exists("/proc/" + child.substr(0, child.find('\n'))));
}

// Stops the process that runs a check, as soon as it is there.
int stop_check() {
  for (int i = 0; i < 10'000; ++i) {
    for (const auto& [pid, process] : read_processes()) {
      const std::string line = read_file("/proc/" + std::to_string(pid) + "/cmdline").value_or("");
      const bool ours = process.parent == getpid();
      if (ours && line.find(std::string("\0exec\0", 6)) != std::string::npos) {
        kill(pid, SIGSTOP);
        return pid;
      }
    }
    usleep(1'000);
  }
  return 0;
}

TEST_F(ChecksTest, OneThatIsStoppedDelaysTheEndOfItsTaskOnly) {
  launch("until [ -e child ]; do sleep 0.01; done; sleep 1");
  host_.begin_check("echo $$ > child.new; mv child.new child; exec sleep 1000");
  static_cast<void>(host_.heard<TaskEnded>(milliseconds(100)));  // Until it has begun.
  ASSERT_NE(stop_check(), 0);
  EXPECT_EQ(host_.end().end.state, TaskState::Finished);
}

TEST_F(ChecksTest, OneThatIsStoppedDoesNotKeepTheAgentFromEnding) {
  launch("exec sleep 1000");
  host_.begin_check("exec sleep 1000");
  static_cast<void>(host_.heard<TaskEnded>(milliseconds(100)));
  const int check = stop_check();
  ASSERT_NE(check, 0);
  host_.leave();
  EXPECT_NE(kill(check, 0), 0);
}

}  // namespace
}  // namespace meseta
