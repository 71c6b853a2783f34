#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;
using MountKind = ContainerPlan::Mount::Kind;
using Volume = api::Container::Volume;

TEST(ContainerPlan, IsReadAsItWasWritten) {
  const ContainerPlan plan{
      .layers = {"/a b", "/c\n"},
      .scratch = "/s",
      .image = {.owner = "1:2:3,4",
                .entrypoint = {"/e", ""},
                .command = {"c d"},
                .variables = {"A=b\nc"},
                .folder = "/w"},
      .pull_command = {"pull", "a b"},
      .pull_variables = {"V="},
      .image_use = "/u",
      .uses_image_program = true,
      .fetch_command = {"fetch", "", "--uri"},
      .namespaces = 3,
      .cgroups = {{"/g/1", {{"cpu.max", "1 2"}, {"a", ""}}}, {"/g/2", {}, "\1 \2"}},
      .mounts = {{.kind = MountKind::Host, .read_only = true, .source = "/x+y%20", .target = "/z"},
                 {.kind = MountKind::Memory, .target = "/dev/shm", .size = 7},
                 {.kind = MountKind::Parent, .source = "a/b", .target = "c"}},
      .parent = "/p q",
      .hostname = "h",
      .folder = "/f",
      .limits = {{7, 1, ~std::uint64_t{0}}},
      .capabilities = 0,
      .bounding = 5,
      .no_new_privileges = true,
      .seccomp = std::string("\0\1\xff", 3),
      .network = {.folder = "/n w", .port_mapping = true, .ports = "[1-2, 4-4]", .cpus_milli = 5},
      .inspection_ms = 1,
      .disk_folder = "/b x",
      .disk_max = 2};
  EXPECT_EQ(parse_container_plan(to_text(plan)), plan);
  EXPECT_EQ(parse_container_plan(""), ContainerPlan());
}

TEST(ContainerPlan, NothingElseIsRead) {
  for (const char* const text : {"cgroup /a", "what 3\n", "namespaces x\n", "namespaces 1 2\n",
                                 "set a b\n", "limit 1 2\n", "capabilities \n"}) {
    EXPECT_FALSE(parse_container_plan(text).has_value()) << text;
  }
}

Result<void> add(std::vector<Volume> volumes) {
  ContainerConfig config{.id = "c", .sandbox = "/srv/box", .parent = "/srv/parent"};
  config.spec.volumes = std::move(volumes);
  ContainerPlan plan;
  return add_volumes(config, plan);
}

TEST(Volumes, AreInPlainPlacesOnly) {
  const auto at = [](const char* target, const char* path, Volume::From from) {
    return add({{.from = from, .path = path, .target = target}});
  };
  EXPECT_TRUE(at("/mnt", "tmp", Volume::From::Sandbox).has_value());
  EXPECT_TRUE(at("/srvs", "/data", Volume::From::Host).has_value());
  for (const char* const target : {"/a//b", "/a/", "/a/."}) {
    EXPECT_TRUE(at(target, "a/", Volume::From::Sandbox).has_value()) << target;
  }
  for (const char* const target : {"tmp", "/", "/a/../b", "", "/./"}) {
    EXPECT_FALSE(at(target, "tmp", Volume::From::Sandbox).has_value()) << target;
  }
  for (const char* const path : {"..", "a/../../b", "/etc", "", "../"}) {
    EXPECT_FALSE(at("/mnt", path, Volume::From::Sandbox).has_value()) << path;
  }
  for (const char* const target : {"../b", "a/../b", "", "./", "/srv/../b"}) {
    EXPECT_FALSE(at(target, "tmp", Volume::From::Parent).has_value()) << target;
  }
  EXPECT_TRUE(at("a/b", "tmp/c", Volume::From::Parent).has_value());
  EXPECT_FALSE(at("a", "../box", Volume::From::Parent).has_value());
  for (const char* const path : {"containers", "./containers//c", "tasks/"}) {
    EXPECT_THAT(at("a", path, Volume::From::Parent).error().message,
                HasSubstr("reserved for the sandboxes"));
  }
  EXPECT_TRUE(at("a", "containers2", Volume::From::Parent).has_value());
  EXPECT_TRUE(at("/srv", "tmp", Volume::From::Sandbox).has_value());
  EXPECT_THAT(at("/srv/box", "tmp", Volume::From::Sandbox).error().message,
              HasSubstr("hide the sandbox"));
  EXPECT_THAT(at("/srv", "/data", Volume::From::Host).error().message,
              HasSubstr("hide the sandbox"));
}

TEST(Volumes, CanBeInOneAnotherButNotInOnePlace) {
  const Volume first{.path = "/x", .target = "/mnt"};
  EXPECT_TRUE(add({first, {.path = "/x", .target = "/mntfoo"}}).has_value());
  EXPECT_TRUE(add({first, {.path = "/x", .target = "/mnt/a"}}).has_value());
  EXPECT_FALSE(add({first, {.path = "/y", .target = "/mnt/"}}).has_value());
}

TEST(Cgroups, AreWhereTheyAreMounted) {
  const TempFolder root;
  for (const char* const name : {"cpu", "two"}) std::filesystem::create_directory(root.path(name));
  root.write("two/cgroup.controllers", "memory pids\n");
  root.write("two/cgroup.subtree_control", "");
  const Cgroups cgroups("33 32 0:30 / " + root.path("cpu") +
                            " rw - cgroup cgroup rw,cpu,cpuacct\n" + "42 32 0:39 / " +
                            root.path("two") + " rw - cgroup2 cgroup2 rw\n",
                        "mine");
  const auto cpu = cgroups.enable("cpuacct");
  ASSERT_TRUE(cpu.has_value()) << cpu.error().message;
  EXPECT_EQ(cpu->folder, root.path("cpu/mine"));
  EXPECT_EQ(cpu->version, 1);
  const auto pids = cgroups.enable("pids");
  ASSERT_TRUE(pids.has_value()) << pids.error().message;
  EXPECT_EQ(pids->folder, root.path("two/mine"));
  EXPECT_EQ(pids->version, 2);
  EXPECT_THAT(cgroups.enable("io").error().message, HasSubstr("no cgroup controller io"));
}

}  // namespace
}  // namespace meseta
