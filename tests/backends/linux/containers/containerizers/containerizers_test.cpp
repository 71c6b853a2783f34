#include "backends/linux/containers/containerizers/containerizers.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "tests/backends/linux/container_props.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

// The error for a task in a group. Empty if it can run.
std::string why_refused(const std::string& names, const std::string& isolation,
                        const api::Container& wants, const IsolationOptions& options = {}) {
  const auto make = Containerizers::make(names, isolation, options);
  EXPECT_TRUE(make.has_value()) << make.error().message;
  Reactor reactor;
  const auto accepted = (*make)(reactor, MESETA_INIT)
                            ->prepare({.id = "c",
                                       .sandbox = "/srv/group/containers/c",
                                       .parent = "/srv/group",
                                       .spec = wants});
  return accepted ? "" : accepted.error().message;
}

TEST(Containerizers, TheNextHasWhatOneLacks) {
  const api::Container limited{.limits = {{.name = "NOFILE", .soft = 10, .hard = 10}}};
  EXPECT_EQ(why_refused("process,mesos", "posix/rlimits", limited), "");
  EXPECT_THAT(why_refused("process", "posix/rlimits", limited),
              HasSubstr("process: container.rlimit_info"));
}

TEST(Containerizers, WhatOneForbidsTheNextDoesNotRunWithoutIsolation) {
  const TempFolder profiles;
  EXPECT_THAT(why_refused("mesos,process", "linux/seccomp", {},
                          {.seccomp_folder = profiles.path(), .seccomp_profile = "gone"}),
              HasSubstr("mesos: linux/seccomp: cannot read profile"));
  NEEDS_ROOT();
  EXPECT_THAT(why_refused("mesos,process", "namespaces/ipc", {.share_ipc_namespace = true}),
              HasSubstr("SHARE_PARENT"));
}

TEST(Containerizers, AnAgentCanRefuseToShareItsPidNamespace) {
  const auto why = [](const ContainerConfig& container, bool refuses = true) -> std::string {
    Reactor reactor;
    const auto make = Containerizers::make("process", "", {.refuses_agent_pid_namespace = refuses});
    const auto accepted = (*make)(reactor, MESETA_INIT)->prepare(container);
    return accepted ? "" : accepted.error().message;
  };
  const auto names_the_flag = HasSubstr("--disallow-sharing-agent-pid-namespace");
  const api::Container sharing{.share_pid_namespace = true};
  EXPECT_THAT(why({.spec = sharing}), names_the_flag);
  EXPECT_THAT(why({.spec = {.docker = {.parameters = {{"pid", "host"}}}}}), names_the_flag);
  EXPECT_EQ(why({.spec = sharing}, false), "");
  EXPECT_EQ(why({.parent = "/srv/group", .spec = sharing}), "");
  EXPECT_EQ(why({}), "");
}

TEST(Containerizers, ATaskThatAsksForNothingHasNoPlan) {
  const auto isolation = Isolation::make("", {.seccomp_profile = "strict"});
  ASSERT_TRUE(isolation.has_value());
  const ContainerConfig plain{.id = "c", .sandbox = "/srv/c", .owner = Owner{.uid = 7, .gid = 7}};
  EXPECT_TRUE((*isolation)->prepare(plain) == ContainerPlan());
  EXPECT_TRUE((*isolation)->warnings(plain).empty());
}

TEST(Containerizers, WhatIsHarmlessToLeaveOutGivesAWarning) {
  const auto isolation = Isolation::make("", {.on_request = "none"});
  ASSERT_TRUE(isolation.has_value());
  const std::pair<api::Container, const char*> cases[]{
      {{.hostname = "db"}, "hostname is ignored: needs --isolation=namespaces/uts"},
      {{.shared_memory = 1}, "shm_size is ignored: needs --isolation=namespaces/ipc"},
      {{.docker = {.parameters = {{"volume", "/a:/var/run/docker.sock"}}}}, "parameters is"},
      {{.networks = {{.name = "default"}}}, "name is ignored: needs --isolation=network/cni"},
      {{.maps_ports = true}, "port_mappings is ignored"},
      {{.cpus_max = 1}, "limits.cpus is ignored: needs --isolation=cgroups/cpu"},
      {{.mem_max = 1}, "limits.mem is ignored: needs --isolation=cgroups/mem"}};
  for (const auto& [wants, warning] : cases) {
    EXPECT_TRUE((*isolation)->check(wants).has_value()) << warning;
    EXPECT_THAT((*isolation)->warnings({.spec = wants}),
                ::testing::ElementsAre(HasSubstr(warning)));
  }
}

TEST(Containerizers, DockerNeedsItsProgram) {
  EXPECT_TRUE(Containerizers::check_programs("mesos,my_docker", "/nowhere/meseta-init"));
  EXPECT_THAT(
      Containerizers::check_programs("docker,mesos", "/nowhere/meseta-init").error().message,
      HasSubstr("docker needs /nowhere/meseta-docker, which is missing"));
}

}  // namespace
}  // namespace meseta
