#include "backends/linux/containers/launcher/container_launcher.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <fstream>

#include "api/command.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "tests/backends/linux/container_host.hpp"
#include "tests/backends/linux/temp_folder.hpp"
#include "tests/backends/linux/waiting.hpp"
#include "tests/contracts/recorder.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

constexpr FrameworkId kTheirs{1, 2};

TEST(ContainerLauncher, AFolderHasOneAgent) {
  const TempFolder work;
  Reactor reactor;
  ContainerLauncher launcher(reactor, MESETA_INIT);
  ASSERT_TRUE(launcher.add_agent({1}, work.path(), {}).has_value());
  EXPECT_THAT(launcher.add_agent({2}, work.path(), {}).error().message,
              HasSubstr("another process"));
  launcher.remove_agent({1});
  EXPECT_TRUE(launcher.add_agent({2}, work.path(), {}).has_value());
  launcher.remove_agent({2});
}

// Some containers start while others end, and each exit status is reported correctly.
TEST(ContainerLauncher, ManyThatBeginAndEndAtOnceAreToldApart) {
  constexpr int kTasks = 500;
  const TempFolder work;
  Reactor reactor;
  contracts::Recorder recorder;
  const NodeId agent = reactor.loop().add(recorder);
  ContainerLauncher launcher(reactor, MESETA_INIT);
  ASSERT_TRUE(launcher.add_agent(agent, work.path(), {}).has_value());
  for (int i = 0; i < kTasks; ++i) {
    const TaskInfo task{.name = Text(std::to_string(i)),
                        .payload = api::shell_payload("sleep 0.0" + std::to_string(i % 10))};
    launcher.launch(agent, {.framework = kTheirs, .task = make_ref(task)});
  }
  for (int i = 0; i < 240 && recorder.all<TaskEnded>().size() < kTasks; ++i) {
    reactor.run_for(seconds(1));
  }
  EXPECT_EQ(recorder.all<TaskEnded>().size(), kTasks);
  for (const contracts::Heard& end : recorder.all<TaskEnded>()) {
    const auto& told = end.event.as<TaskEnded>();
    EXPECT_EQ(told.state, TaskState::Finished) << told.task.view() << ": " << told.message.view();
  }
  launcher.remove_agent(agent);
}

// So the first update can name it.
TEST(ContainerLauncher, TheContainerOfATaskIsKnownAtOnce) {
  const TempFolder work;
  Reactor reactor;
  contracts::Recorder recorder;
  const NodeId agent = reactor.loop().add(recorder);
  ContainerLauncher launcher(reactor, MESETA_INIT);
  ASSERT_TRUE(launcher.add_agent(agent, work.path(), {}).has_value());
  const TaskInfo task{.name = Text("t"), .payload = api::shell_payload("sleep 1000")};
  launcher.launch(agent, {.framework = kTheirs, .task = make_ref(task)});
  const auto before = launcher.find_container(agent, {kTheirs, Text("t")}, "");
  ASSERT_TRUE(before.has_value());
  EXPECT_EQ(before->executor, "t");
  EXPECT_FALSE(before->pid.has_value());
  ASSERT_TRUE(eventually(reactor, [&] { return !recorder.all<TaskStarted>().empty(); }));
  const auto after = launcher.find_container(agent, {kTheirs, Text("t")}, "");
  ASSERT_TRUE(after.has_value());
  EXPECT_EQ(after->container, before->container);
  EXPECT_TRUE(after->pid.has_value());
  launcher.remove_agent(agent);
}

// The task is in no cgroup, which is how tasks without an init are found.
TEST(ContainerLauncher, APlainProcessEndsWithItsInit) {
  ContainerHost host("");
  host.launch("exec sleep 1000");
  ASSERT_TRUE(host.heard<TaskStarted>());
  const auto init = host.init();
  ASSERT_TRUE(init.has_value());
  const std::string process = "/proc/" + std::to_string(*init);
  int task = 0;
  std::ifstream(process + "/task/" + std::to_string(*init) + "/children") >> task;
  pollfd end{
      .fd = static_cast<int>(syscall(SYS_pidfd_open, task, 0)), .events = POLLIN, .revents = 0};
  ASSERT_GE(end.fd, 0);
  kill(*init, SIGKILL);
  EXPECT_EQ(poll(&end, 1, 10'000), 1);
  close(end.fd);
}

TEST(ContainerLauncher, ProcessesThatATaskHasStartedEndWithItsInit) {
  const std::string endless = "sleep " + std::to_string(20'000'000 + getpid());
  ContainerHost host("");
  std::string command;
  // Programs can clear their environment, or overwrite it with a title for ps(1).
  for (const char* const how : {"", "setsid ", "env -i ", "setsid env -i "}) {
    command.append(how).append(endless).append(" & ");
  }
  host.launch(command + "wait");
  ASSERT_TRUE(host.heard<TaskStarted>());
  // These four, the shell and the init.
  ASSERT_TRUE(host.comes_to([&] { return count_processes(endless.substr(6)) >= 6; }));
  kill(*host.init(), SIGKILL);
  EXPECT_EQ(host.end().end.state, TaskState::Failed);
  EXPECT_EQ(count_processes(endless.substr(6)), 0);
}

TEST(ContainerLauncher, AProcessThatHasKeptOnlyTheOutputOfItsTaskEndsWithItsInit) {
  const std::string seconds = std::to_string(60'000'000 + getpid());
  const std::string sleeper = std::string("/bin/sleep") + '\0' + seconds;
  ContainerHost host("");
  host.launch("(setsid env -i /bin/sh -c 'exec /bin/sleep " + seconds + "' &); exec sleep 1000");
  ASSERT_TRUE(host.heard<TaskStarted>());
  ASSERT_TRUE(host.comes_to([&] { return count_processes(sleeper) == 1; }));
  kill(*host.init(), SIGKILL);
  EXPECT_EQ(host.end().end.state, TaskState::Failed);
  EXPECT_EQ(count_processes(sleeper), 0);
}

TEST(ContainerLauncher, AnInitThatIsStoppedDelaysTheEndOfItsTaskAndOfTheAgentAndPreventsNeither) {
  const std::string endless = "sleep " + std::to_string(30'000'000 + getpid());
  ContainerHost host("");
  host.launch("exec " + endless);
  ASSERT_TRUE(host.heard<TaskStarted>());
  kill(*host.init(), SIGSTOP);
  host.kill();
  EXPECT_EQ(host.end().end.state, TaskState::Failed);
  EXPECT_EQ(count_processes(endless.substr(6)), 0);
  host.reap();
  {
    ContainerHost other("");
    other.launch("exec " + endless);
    ASSERT_TRUE(other.heard<TaskStarted>());
    kill(*other.init(), SIGSTOP);
  }
  EXPECT_EQ(count_processes(endless.substr(6)), 0);
}

// Programs that need more open files can read the limit.
TEST(ContainerLauncher, AgentsMayHaveMoreFilesOpenThanTasks) {
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  if (files.rlim_max <= FD_SETSIZE) GTEST_SKIP() << "needs `ulimit -Hn` of more than 1,024";
  const rlimit before = files;
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
  ContainerHost host("");
  host.launch("[ $(ulimit -Sn) = 1024 -a $(ulimit -Hn) = " + std::to_string(files.rlim_max) + " ]");
  EXPECT_EQ(host.end().end.state, TaskState::Finished);
  setrlimit(RLIMIT_NOFILE, &before);
}

TEST(ContainerLauncher, WhatOutlivesItsAgentEndsWhenNoOtherComesInTime) {
  const TempFolder work;
  const InitFolder folder(TaskFolder(work.path(), kTheirs, Text("t")).path());
  Reactor reactor;
  contracts::Recorder recorder;
  const NodeId agent = reactor.loop().add(recorder);
  ContainerLauncher launcher(reactor, MESETA_INIT, seconds(2));
  ASSERT_TRUE(launcher.add_agent(agent, work.path(), {}).has_value());
  launcher.launch(
      agent,
      {.framework = kTheirs,
       .task = make_ref(TaskInfo{.name = Text("t"), .payload = api::shell_payload("sleep 1000")}),
       .checkpoint = true});
  ASSERT_TRUE(eventually(reactor, [&] { return !recorder.all<TaskStarted>().empty(); }));
  reactor.run_for(seconds(3));
  EXPECT_TRUE(folder.has_live_init());  // While its agent runs.

  launcher.remove_agent(agent);
  EXPECT_TRUE(folder.has_live_init());
  ASSERT_TRUE(eventually(reactor, [&] { return !folder.has_live_init(); }));
  EXPECT_TRUE(folder.status()->killed);
}

}  // namespace
}  // namespace meseta
