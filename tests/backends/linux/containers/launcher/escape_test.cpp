// Isolation of hostile tasks. containers_test.cpp, devices_test.cpp, folder_tree_test.cpp and
// sandbox_test.cpp have more of these tests.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cstdio>
#include <thread>

#include "tests/backends/linux/container_host.hpp"
#include "tests/backends/linux/container_props.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;
using testing::Not;

std::string volume(const std::string& target, const std::string& path) {
  return R"("volumes": [{"mode": "RW", "container_path": ")" + target + R"(", "host_path": ")" +
         path + R"("}])";
}

std::string image(const std::string& name) {
  return R"("mesos": {"image": {"type": "DOCKER", "docker": {"name": ")" + name + R"("}}})";
}

std::string profile(const std::string& name) {
  return R"("linux_info": {"seccomp": {"profile_name": ")" + name + R"("}})";
}

TEST(Escape, NoPathOfAContainerLeadsOut) {
  NEEDS_ROOT();
  const TempFolder files;
  for (const char* const file : {"theirs/name", "profile", "images/base/name", "profiles/mild"}) {
    files.write(file, "{}");
  }
  ContainerHost host("filesystem/linux,linux/seccomp",
                     {.images = files.path("images"), .seccomp_folder = files.path("profiles")});
  const struct {
    std::string container;
    const char* why;
  } tries[]{{volume("/mnt/../etc", "own"),
             "expected an absolute path other than '/' that does not contain '..'"},
            {volume("/mnt", ".."), " without '..'"},
            {volume("/mnt", "own/../../x"), " without '..'"},
            {volume("/mnt", "/var/../etc"), " without '..'"},
            {R"("volumes": [{"mode": "RW", "container_path": "/mnt", "source": {
                 "type": "SANDBOX_PATH", "sandbox_path": {"type": "SELF", "path": "../x"}}}])",
             " without '..'"},
            {image(".."), "expected a name"},
            {image("../theirs"), "expected a name"},
            {profile("../profile"), "expected the name of a file"}};
  for (const auto& [container, why] : tries) {
    EXPECT_THAT(std::string(host.run("true", container).end.message.view()), HasSubstr(why));
  }
}

// A chain of links with long paths to the folder `end`, which takes some time to resolve.
std::string make_long_way(const TempFolder& work) {
  std::string next = "end";
  std::filesystem::create_directory(work.path(next));
  for (int i = 0; i < 30; ++i) {
    std::string way;
    while (way.size() < 4'000) way += "./";
    const std::string name = "way" + std::to_string(i);
    std::filesystem::create_directory_symlink(way + next, work.path(name));
    next = name;
  }
  return work.path(next);
}

// Another process repeatedly replaces the folder above a volume by a link, also between the check
// whether the volume exists and its creation.
TEST(Escape, NothingIsMadeOrMountedBehindALinkThatComesMeanwhile) {
  NEEDS_ROOT();
  const TempFolder outside;
  const TempFolder work;
  const std::string folder = work.path("box/folder");
  const std::string link = work.path("box/link");
  std::filesystem::create_directories(folder);
  std::filesystem::create_directory_symlink(outside.path(), link);
  const ContainerPlan plan{.namespaces = CLONE_NEWNS,
                           .mounts = {{.kind = ContainerPlan::Mount::Kind::Sandbox,
                                       .source = "folder/own",
                                       .target = make_long_way(work)}}};
  work.write("plan", to_text(plan));
  const int held = open(folder.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC);
  const std::jthread exchanging([&](const std::stop_token& over) {
    while (!over.stop_requested()) {
      renameat2(AT_FDCWD, folder.c_str(), AT_FDCWD, link.c_str(), RENAME_EXCHANGE);
      usleep(20);
    }
  });
  for (int i = 0; i < 40; ++i) {
    EXPECT_EQ(run_init(work.path(), work.path("box"), "touch " + work.path("end/written")), 0);
    std::filesystem::remove_all("/proc/self/fd/" + std::to_string(held) + "/own");
  }
  close(held);
  EXPECT_TRUE(std::filesystem::is_empty(outside.path()));
}

// A task that shares a folder can restrict the access to its own files there.
TEST(Escape, NothingIsReachedByWayOfASharedFolderThatItsOwnerHasClosed) {
  NEEDS_ROOT();
  const TempFolder work;
  work.write("parent/data/private/secret", "of another");
  std::filesystem::create_directory(work.path("box"));
  for (const char* const folder : {"box", "parent/data"}) {
    ASSERT_EQ(chmod(work.path(folder).c_str(), 0777), 0);
  }
  ASSERT_EQ(chmod(work.path("parent/data/private").c_str(), 0700), 0);
  const auto run_with = [&](const std::string& source) {
    const ContainerPlan plan{.namespaces = CLONE_NEWNS,
                             .mounts = {{.kind = ContainerPlan::Mount::Kind::Parent,
                                         .source = source,
                                         .target = "mine"}},
                             .parent = work.path("parent")};
    work.write("plan", to_text(plan));
    EXPECT_EQ(run_init(work.path(), work.path("box"), "true", "65534:65534"), 0);
    return read_file(work.path("status")).value_or("");
  };
  EXPECT_THAT(run_with("data/own/deep"), HasSubstr("exited 0"));
  for (const char* const closed : {"data/private/secret", "data/private/new"}) {
    EXPECT_THAT(run_with(closed), HasSubstr(closed + std::string(": Permission denied")));
  }
  EXPECT_FALSE(std::filesystem::exists(work.path("parent/data/private/new")));
}

// Without its pid, a process can neither be signalled nor traced. Opening a process's memory needs
// the permission to trace it.
TEST(Escape, NoProcessOutsideCanBeReachedNorTheFirstInside) {
  NEEDS_ROOT();
  ContainerHost host("namespaces/pid");
  const std::string outside = std::to_string(getpid());
  const auto ran = host.run(
      "for way in mem environ maps fd root/ cwd/; do (exec 5</proc/1/$way) && echo reached $way; "
      "done; kill -9 1 && echo reached 1; kill -0 " +
          outside + " && echo reached it; unshare -Urm sh -c 'umount /proc; test -e /proc/" +
          outside + " && echo reached what is below'; echo tried",
      "", "nobody");
  EXPECT_THAT(ran.out, HasSubstr("tried\n"));
  EXPECT_THAT(ran.out, Not(HasSubstr("reached")));
}

TEST(Escape, NoWayLeadsFromAnOwnRootToThatOfTheHost) {
  NEEDS_ROOT();
  const TempFolder outside;
  outside.write("secret", "of the host");
  const TempFolder images;
  make_image(images.path("base"));
  ContainerHost host("filesystem/linux", {.images = images.path()});
  const std::string secret = outside.path("secret");
  const auto ran = host.run(
      "cat /proc/1/root/name; for process in /proc/[0-9]*; do for way in root cwd; do "
      "cat $process/$way" +
          secret + " $process/$way/../../../../../.." + secret +
          "; done; done; mknod /dev/disk b 99 0; cat /dev/disk",
      image("base"));
  EXPECT_THAT(ran.out, HasSubstr("image\n")) << ran.end.message.view();
  EXPECT_THAT(ran.out, Not(HasSubstr("of the host")));
  EXPECT_THAT(ran.out, HasSubstr("/dev/disk: Permission denied"));
}

TEST(Escape, NobodyBecomesRootByAProgramThatWouldMakeHimSo) {
  NEEDS_ROOT();
  const TempFolder programs;
  const std::string id = programs.path("id");
  const std::string script =
      "chmod 755 " + programs.path() + "; cp $(which id) " + id + "; chmod 4755 " + id;
  ASSERT_EQ(std::system(script.c_str()), 0);
  struct statvfs disk {};
  ASSERT_EQ(statvfs(id.c_str(), &disk), 0);
  if ((disk.f_flag & ST_NOSUID) != 0) GTEST_SKIP() << id << " could make nobody root";
  EXPECT_EQ(ContainerHost("").run(id + " -un", "", "nobody").out, "root\n");
  EXPECT_EQ(ContainerHost("linux/nnp").run(id + " -un", "", "nobody").out, "nobody\n");
}

TEST(Escape, OnlyRootChangesWhatCgroupsLimit) {
  NEEDS_ROOT();
  ContainerHost host("cgroups/cpu,cgroups/mem,cgroups/pids");
  // In version 1 every user can subscribe to events.
  const std::string count =
      "cd /; find /sys/fs/cgroup -writable ! -name cgroup.event_control 2>/dev/null | wc -l";
  EXPECT_EQ(host.run(count, "", "nobody").out, "0\n");
  EXPECT_NE(host.run(count).out, "0\n");
}

}  // namespace
}  // namespace meseta
