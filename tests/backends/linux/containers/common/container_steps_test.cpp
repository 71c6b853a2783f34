#include "backends/linux/containers/common/container_steps.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>

#include "backends/linux/containers/containerizers/isolation.hpp"
#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

std::vector<std::string> names_of(const std::vector<ContainerStep>& steps) {
  std::vector<std::string> names;
  for (const ContainerStep& step : steps) names.push_back(step.name);
  return names;
}

// `fetch: WHY`, or empty if no step failed.
std::string failed_in(const std::vector<ContainerStep>& steps) {
  for (const ContainerStep& step : steps) {
    if (!step.failure.empty()) return step.name + ": " + step.failure;
  }
  return {};
}

TEST(ContainerSteps, EachIsToldInItsTurnWithTheTimeItTook) {
  ContainerHost host("");
  EXPECT_EQ(host.run("sleep 0.2").end.state, TaskState::Finished);
  EXPECT_THAT(names_of(host.steps()), ElementsAre("prepare", "launch", "isolate", "fetch",
                                                  "execute", "wait", "destroy", "cleanup"));
  EXPECT_EQ(failed_in(host.steps()), "");
  EXPECT_GE(host.steps()[5].took, milliseconds(150));
}

TEST(ContainerSteps, OneThatFailsIsNamedAndTheContainerIsTakenAway) {
  const auto run = [](const std::string& json) {
    ContainerHost host("", {.on_request = "none"});
    host.launch_json({.name = Text("t")}, json);
    EXPECT_EQ(host.end().end.state, TaskState::Failed);
    return host.steps();
  };
  const auto not_prepared = run(R"({"command": {"value": "true"}, "container": {"type": "MESOS",
      "volumes": [{"container_path": "/mnt", "host_path": "x", "mode": "RW"}]}})");
  EXPECT_THAT(failed_in(not_prepared), HasSubstr("prepare: mesos: container.volumes: needs"));
  EXPECT_THAT(names_of(not_prepared), ElementsAre("prepare"));
  const auto not_fetched =
      run(R"({"command": {"value": "true", "uris": [{"value": "/no/such/file"}]}})");
  EXPECT_THAT(failed_in(not_fetched), HasSubstr("fetch: "));
  EXPECT_THAT(names_of(not_fetched),
              ElementsAre("prepare", "launch", "isolate", "fetch", "destroy", "cleanup"));
  const auto not_executed = run(R"({"command": {"shell": false, "value": "/no/such/program"}})");
  EXPECT_THAT(failed_in(not_executed), HasSubstr("execute: /no/such/program: No such file"));
}

TEST(ContainerSteps, AnEndThatIsAskedForBeforeTheProgramRunsIsToldWhereItCame) {
  const int silent = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  ASSERT_EQ(listen(silent, 1), 0);  // The kernel assigns a port, and no server answers there.
  sockaddr_in address{};
  socklen_t size = sizeof address;
  ASSERT_EQ(getsockname(silent, reinterpret_cast<sockaddr*>(&address), &size), 0);
  const std::string uri = "http://127.0.0.1:" + std::to_string(ntohs(address.sin_port)) + "/file";
  ContainerHost host("");
  host.launch_json({.name = Text("t")},
                   R"({"command": {"value": "true", "uris": [{"value": ")" + uri + R"("}]}})");
  for (int i = 0; i < 1'000 && count_processes(uri) == 0; ++i) {
    ASSERT_FALSE(host.heard<TaskEnded>(milliseconds(10)));
  }
  host.kill();
  EXPECT_EQ(host.end().end.state, TaskState::Killed);
  EXPECT_EQ(failed_in(host.steps()), "fetch: killed before the program ran");
  close(silent);
}

// Also if another process than the init must do it, or if there is nothing to remove.
TEST(ContainerSteps, AContainerIsTakenAwayOnce) {
  for (const bool outlives : {false, true}) {
    ContainerHost host("");
    host.launch_json({.name = Text("t")}, R"({"command": {"value": "exec sleep 1000"}})", outlives);
    ASSERT_TRUE(host.heard<TaskStarted>());
    const auto init = host.init();
    ASSERT_TRUE(init.has_value());
    ::kill(*init, SIGKILL);
    EXPECT_EQ(host.end().end.state, TaskState::Failed);
    if (outlives) host.reap();
    EXPECT_FALSE(host.heard<TaskEnded>(milliseconds(200)));
    EXPECT_THAT(names_of(host.steps()), ElementsAre("prepare", "launch", "isolate", "fetch",
                                                    "execute", "wait", "destroy", "cleanup"));
  }
  ContainerHost host("");
  host.launch_json({.name = Text("t"), .user = Text("no such user")},
                   R"({"command": {"value": "true"}})", true);
  EXPECT_EQ(host.end().end.state, TaskState::Failed);
  host.reap();
  EXPECT_FALSE(host.heard<TaskEnded>(milliseconds(200)));
  EXPECT_THAT(names_of(host.steps()), ElementsAre("prepare"));
}

TEST(ContainerSteps, WhatWasMadeLastIsTakenAwayFirst) {
  const TempFolder folder;
  std::filesystem::create_directories(folder.path("a/b"));
  const ContainerPlan plan{
      .cgroups = {{.folder = folder.path("a")}, {.folder = folder.path("a/b")}}};
  EXPECT_EQ(failed_in(remove_container(plan).list), "");
  EXPECT_FALSE(std::filesystem::exists(folder.path("a")));
  folder.write("a/file", "");
  EXPECT_THAT(failed_in(remove_container(plan).list), HasSubstr("a: Directory not empty"));
}

TEST(ContainerSteps, AnInitTellsHowFarItHasCome) {
  ContainerSteps steps;
  EXPECT_TRUE(steps.parse_report("isolate 5\nfetch 70\nexecute 0\nstarted"));
  EXPECT_THAT(names_of(steps.list), ElementsAre("isolate", "fetch", "execute"));
  EXPECT_EQ(steps.list[1].took, microseconds(70));
  EXPECT_EQ(failed_in(steps.list), "");
  EXPECT_FALSE(steps.parse_report("isolate 5\nfetch 6 no such file: x 7\n"));
  EXPECT_EQ(failed_in(steps.list), "fetch: no such file: x 7");
  EXPECT_FALSE(steps.parse_report(""));
}

}  // namespace
}  // namespace meseta
