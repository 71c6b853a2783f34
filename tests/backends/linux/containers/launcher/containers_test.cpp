// What a task can see and do in a container, tested by the task itself.
#include <gmock/gmock.h>
#include <grp.h>
#include <gtest/gtest.h>
#include <linux/capability.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/stat.h>

#include <cstdlib>
#include <sstream>
#include <thread>

#include "backends/linux/io/os/read_file.hpp"
#include "tests/backends/linux/container_host.hpp"
#include "tests/backends/linux/container_props.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kPrivateTmp =
    R"("volumes": [{"container_path": "/var/tmp", "host_path": "own", "mode": "RW"}])";

std::string shown_at_mnt(const std::string& path) {
  const std::string host = std::filesystem::path(path).lexically_normal();
  return R"("volumes": [{"container_path": "/mnt", "mode": "RO", "host_path": ")" + host + R"("}])";
}

TEST(Containers, SeeTheirOwnProcessesOnly) {
  NEEDS_ROOT();
  ContainerHost host("namespaces/pid");
  const auto ran = host.run("echo $PPID; ls -d /proc/[0-9]* | wc -l; kill -0 " +
                            std::to_string(getpid()) + " || echo nobody");
  EXPECT_EQ(ran.end.state, TaskState::Finished) << ran.end.message.view();
  EXPECT_THAT(ran.out, HasSubstr("1\n"));
  EXPECT_THAT(ran.out, HasSubstr("nobody"));
}

TEST(Containers, AreLookedAfterFromWithin) {
  NEEDS_ROOT();
  ContainerHost host("namespaces/pid,filesystem/shared");
  host.launch("touch here /var/tmp/meseta-mine; exec sleep 1000", kPrivateTmp, "nobody");
  ASSERT_TRUE(host.heard<TaskStarted>());
  EXPECT_EQ(host.check("until [ -e /var/tmp/meseta-mine ]; do sleep 0.01; done; [ -e here ] && "
                       "[ $(id -un) = nobody ] && [ $(ls -d /proc/[0-9]* | wc -l) -lt 9 ] && "
                       "exit 7"),
            7);
}

TEST(Containers, EndWithAStatusOfTheirOwn) {
  NEEDS_ROOT();
  ContainerHost host("namespaces/pid,cgroups/mem");
  EXPECT_EQ(host.run("exit 3").end.message.view(), "Command exited with status 3");
  EXPECT_THAT(std::string(host.run("kill -9 $$").end.message.view()), HasSubstr("signal Killed"));
  host.launch("trap 'exit 0' TERM; sleep 1000 & wait");
  ASSERT_TRUE(host.heard<TaskStarted>());
  host.kill(seconds(10));
  EXPECT_EQ(host.end().end.state, TaskState::Killed);
}

// The process leaves its session and its parent, ignores signals and forks.
constexpr const char* kStubborn = R"(
  again() { trap '' TERM INT HUP; while true; do (setsid sleep $mark &) ; sleep 0.01; done; }
  for i in 1 2 3 4; do again & done; wait)";

TEST(Containers, LeaveNobodyBehindWhateverTheyDo) {
  NEEDS_ROOT();
  const std::string mark = std::to_string(40'000'000 + getpid());
  for (const char* const isolation : {"namespaces/pid", "cgroups/pids"}) {
    ContainerHost host(isolation);
    host.launch("mark=" + mark + kStubborn);
    ASSERT_TRUE(host.heard<TaskStarted>());
    ASSERT_TRUE(host.comes_to([&] { return count_processes(mark) >= 20; }));
    host.kill();
    EXPECT_EQ(host.end().end.state, TaskState::Killed);
    EXPECT_EQ(count_processes(mark), 0) << isolation;
  }
}

TEST(Containers, HaveFoldersOfTheirOwnInPlaceOfTheHosts) {
  NEEDS_ROOT();
  ContainerHost host("filesystem/shared");
  const auto ran = host.run("echo here > /var/tmp/meseta-mine; ls /var/tmp", kPrivateTmp);
  EXPECT_EQ(ran.out, "meseta-mine\n") << ran.end.message.view();
  EXPECT_FALSE(std::filesystem::exists("/var/tmp/meseta-mine"));
  EXPECT_TRUE(std::filesystem::exists(ran.sandbox + "/own/meseta-mine"));
}

TEST(Containers, KeepTheirSandboxBelowAFolderOfTheirOwn) {
  NEEDS_ROOT();
  const std::string above = std::filesystem::path(testing::TempDir() + "/").parent_path();
  for (const char* const user : {"", "nobody"}) {
    ContainerHost host("filesystem/shared");
    const auto ran = host.run(
        "touch " + above + "/meseta-mine $MESOS_SANDBOX/by-path; ls by-path own/meseta-mine",
        R"("volumes": [{"host_path": "own", "mode": "RW", "container_path": ")" + above + R"("}])",
        user);
    EXPECT_EQ(ran.out, "by-path\nown/meseta-mine\n") << ran.end.message.view();
    EXPECT_FALSE(std::filesystem::exists(above + "/meseta-mine"));
  }
}

TEST(Containers, CannotWriteWhereTheyMayOnlyRead) {
  NEEDS_ROOT();
  ContainerHost host("filesystem/shared");
  const TempFolder theirs;
  const auto ran = host.run("echo x > /mnt/x", shown_at_mnt(theirs.path()));
  EXPECT_EQ(ran.end.state, TaskState::Failed);
  EXPECT_THAT(ran.out, HasSubstr("Read-only file system"));
}

TEST(Containers, AreNotShownWhatTheirUserCannotReach) {
  NEEDS_ROOT();
  ContainerHost host("filesystem/shared");
  const TempFolder secret;
  std::filesystem::create_directory(secret.path("open"));
  const gid_t group = 0;
  ASSERT_EQ(setgroups(1, &group), 0);
  for (const mode_t only_root_or_his_group : {0700, 0750}) {
    ASSERT_EQ(chmod(secret.path().c_str(), only_root_or_his_group), 0);
    const auto ran = host.run("ls /mnt", shown_at_mnt(secret.path("open")), "nobody");
    EXPECT_EQ(ran.end.state, TaskState::Failed);
    EXPECT_THAT(std::string(ran.end.message.view()), HasSubstr("Permission denied"));
  }
}

TEST(Containers, MayBeTheSameForAllWhoDescribeNone) {
  NEEDS_ROOT();
  const auto standard =
      api::parse_container(std::string(R"({"type": "MESOS", )") + kPrivateTmp + "}");
  ASSERT_TRUE(standard.has_value());
  ContainerHost host("filesystem/shared", {.default_container = *standard});
  host.launch_described("echo > /var/tmp/meseta-mine; ls /var/tmp", "", "");
  EXPECT_EQ(host.end().out, "meseta-mine\n");
  EXPECT_FALSE(std::filesystem::exists("/var/tmp/meseta-mine"));
}

// Another process of the same user could create it at any time.
TEST(Containers, FollowNoLinkInTheirSandbox) {
  NEEDS_ROOT();
  const TempFolder work;
  std::filesystem::create_directories(work.path("box/elsewhere"));
  std::filesystem::create_directory_symlink("elsewhere", work.path("box/tmp"));
  const ContainerPlan plan{
      .namespaces = CLONE_NEWNS,
      .mounts = {
          {.kind = ContainerPlan::Mount::Kind::Sandbox, .source = "tmp", .target = "/var/tmp"}}};
  work.write("plan", to_text(plan));
  ASSERT_EQ(run_init(work.path(), work.path("box"), "true"), 0);
  EXPECT_THAT(*read_file(work.path("status")), HasSubstr("unlaunchable tmp: Too many levels"));
}

std::string with_shared_folder(const std::string& more = "") {
  return R"(, "container": {"type": "MESOS", "volumes": [{
    "container_path": "shared", "mode": "RW",
    "source": {"type": "SANDBOX_PATH", "sandbox_path": {"type": "PARENT", "path": "a/b"}}}])" +
         more + "}";
}

TEST(Containers, OfAGroupShareAFolderWhoeverAndWhereverTheyAre) {
  NEEDS_ROOT();
  const TempFolder images;
  make_image(images.path("base"));
  ContainerHost host("filesystem/linux", {.images = images.path()});
  const auto group = make_ref(ExecutorInfo{.name = Text("group")});
  host.launch_task({.name = Text("reader"), .executor = group},
                   "until [ -e shared/a ] && [ -e shared/b ]; do sleep 0.01; done",
                   with_shared_folder());
  host.launch_task({.name = Text("a"), .user = Text("nobody"), .executor = group},
                   "echo > shared/a; sleep 1000", with_shared_folder());
  const std::string own_root =
      R"(, "mesos": {"image": {"type": "DOCKER", "docker": {"name": "base"}}})";
  host.launch_task({.name = Text("b"), .executor = group}, "echo > shared/b; sleep 1000",
                   with_shared_folder(own_root));
  const auto ran = host.end();
  EXPECT_EQ(ran.end.task.view(), "reader");
  EXPECT_EQ(ran.end.state, TaskState::Finished) << ran.end.message.view();
  host.launch_described("true", with_shared_folder(), "");
  EXPECT_THAT(std::string(host.end().end.message.view()),
              HasSubstr("only for tasks in a task group"));
}

TEST(Containers, OfAGroupReachTheirsThroughTheirExecutorsAndChangeNothingThere) {
  NEEDS_ROOT();
  ContainerHost host("");
  ASSERT_EQ(chmod(host.work().path().c_str(), 0755), 0);  // Like the folder of an agent.
  const auto group = make_ref(ExecutorInfo{.name = Text("group")});
  host.launch_task({.name = Text("t"), .user = Text("nobody"), .executor = group},
                   "set -e; [ $MESOS_EXECUTOR_ID = group ]; cd $MESOS_SANDBOX; touch here; "
                   "[ -e ../../tasks/t/here ]; "
                   "if touch ../x || touch ../../x || ls ../..; then exit 1; fi",
                   "");
  const auto ran = host.end();
  EXPECT_EQ(ran.end.state, TaskState::Finished) << ran.end.message.view();
  EXPECT_TRUE(std::filesystem::exists(host.sandbox() + "/tasks/t/here"));
  EXPECT_FALSE(std::filesystem::exists(host.sandbox() + "/x"));
}

// The tasks that share the folder could create them.
TEST(Containers, FollowNoLinkToWhatTheyShare) {
  NEEDS_ROOT();
  const TempFolder work;
  const TempFolder outside;
  const auto run_with = [&](const std::string& source, const std::string& target) {
    const ContainerPlan plan{.namespaces = CLONE_NEWNS,
                             .mounts = {{.kind = ContainerPlan::Mount::Kind::Parent,
                                         .source = source,
                                         .target = target}},
                             .parent = work.path("parent")};
    work.write("plan", to_text(plan));
    EXPECT_EQ(run_init(work.path(), work.path("box"), "touch " + target + "/written"), 0);
    return read_file(work.path("status")).value_or("");
  };
  for (const char* const folder : {"box", "parent"}) {
    std::filesystem::create_directory(work.path(folder));
    std::filesystem::create_directory_symlink(outside.path(),
                                              work.path(folder + std::string("/link")));
  }
  EXPECT_THAT(run_with("own/deep", "mine"), HasSubstr("exited 0"));
  EXPECT_TRUE(std::filesystem::exists(work.path("parent/own/deep/written")));
  for (const char* const path : {"link", "link/deep"}) {
    EXPECT_THAT(run_with(path, "mine"), HasSubstr("Too many levels")) << path;
    EXPECT_THAT(run_with("own", path), HasSubstr("Too many levels")) << path;
  }
  EXPECT_TRUE(std::filesystem::is_empty(outside.path()));
}

TEST(Containers, EndWhenTheyNeedMoreMemoryThanTheyMayHave) {
  NEEDS_ROOT();
  ContainerHost host("cgroups/mem");
  // Only a child process needs it, so the task would continue without it.
  const auto ran = host.run("tail /dev/zero; sleep 1000");
  EXPECT_EQ(ran.end.state, TaskState::Failed);
  EXPECT_EQ(ran.end.reason, StatusReason::ContainerLimitationMemory);
  EXPECT_THAT(std::string(ran.end.message.view()), HasSubstr("Requested: 64 MB"));
}

TEST(Containers, CannotUseSwapInsteadIfItIsLimited) {
  NEEDS_ROOT();
  // With cgroups of version 2, each kernel that can swap also counts swap.
  const bool is_version_2 = access("/sys/fs/cgroup/cgroup.controllers", F_OK) == 0;
  const char* const counts =
      is_version_2 ? "/proc/swaps" : "/sys/fs/cgroup/memory/memory.memsw.limit_in_bytes";
  if (access(counts, F_OK) != 0) GTEST_SKIP() << "needs a kernel that counts swap";
  ContainerHost host("cgroups/mem", {.swap_limited = true});
  const auto ran = host.run("tail /dev/zero");
  EXPECT_EQ(ran.end.reason, StatusReason::ContainerLimitationMemory) << ran.end.message.view();
}

// Newer kernels accept a soft limit for cgroups of version 1, and do not keep it.
bool ignores_soft_limits() {
  const std::string folder = "/sys/fs/cgroup/memory/meseta-probe-" + std::to_string(getpid());
  if (mkdir(folder.c_str(), 0755) != 0) return false;
  std::ofstream(folder + "/memory.soft_limit_in_bytes") << "1048576";
  const bool ignored = read_file(folder + "/memory.soft_limit_in_bytes") != "1048576\n";
  rmdir(folder.c_str());
  return ignored;
}

TEST(Containers, AreResizedWhileTheyRun) {
  NEEDS_ROOT();
  ContainerHost host("cgroups/cpu,cgroups/mem", {.cfs_quota = true});
  host.launch("sleep 1000");
  ASSERT_TRUE(host.heard<TaskStarted>());
  const auto has = [&host, ignored = ignores_soft_limits()](double cpus, std::uint64_t soft,
                                                            std::uint64_t hard) {
    const ContainerUsage usage = host.usage();
    return usage.cpus_limit == cpus && (ignored || usage.mem_soft_limit_bytes == soft << 20U) &&
           usage.mem_limit_bytes == hard << 20U;
  };
  const auto gets = [&has](double cpus, std::uint64_t soft, std::uint64_t hard) {
    for (int i = 0; i < 10'000 && !has(cpus, soft, hard); ++i) usleep(1000);
    return has(cpus, soft, hard);
  };
  EXPECT_TRUE(has(0.5, 64, 64));
  host.resize("cpus:4;mem:128");
  host.resize("cpus:2;mem:256");
  EXPECT_TRUE(gets(2, 256, 256));
  host.resize("cpus:1;mem:96");
  EXPECT_TRUE(gets(1, 96, 256)) << "what is used is not taken away";
  host.kill();
  EXPECT_EQ(host.end().end.state, TaskState::Killed);
}

TEST(Containers, HaveAtMostSoManyProcesses) {
  NEEDS_ROOT();
  ContainerHost host("namespaces/pid,cgroups/pids", {.pids_max = 20});
  const auto ran = host.run("for i in $(seq 100); do sleep 100 & done");
  EXPECT_THAT(ran.out, HasSubstr("Cannot fork"));
}

TEST(Containers, HaveTheLimitsAndRightsTheyAskFor) {
  NEEDS_ROOT();
  ContainerHost host("posix/rlimits,linux/capabilities,linux/nnp");
  const auto ran =
      host.run("ulimit -n; grep -E 'CapEff|CapBnd|NoNew' /proc/self/status",
               R"("rlimit_info": {"rlimits": [{"type": "RLMT_NOFILE", "soft": 100, "hard": 200}]},
         "linux_info": {"effective_capabilities": {"capabilities": ["CHOWN"]},
                        "bounding_capabilities": {"capabilities": ["CHOWN", "KILL"]}})",
               "nobody");
  EXPECT_THAT(ran.out, HasSubstr("100\n")) << ran.end.message.view();
  EXPECT_THAT(ran.out, HasSubstr("CapEff:\t0000000000000001"));
  EXPECT_THAT(ran.out, HasSubstr("CapBnd:\t0000000000000021"));
  EXPECT_THAT(ran.out, HasSubstr("NoNewPrivs:\t1"));
}

TEST(Containers, MakeOnlyCallsThatTheirProfileAllows) {
  NEEDS_ROOT();
  const TempFolder profiles;
  profiles.write("no-folders", R"({"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [
    {"names": ["mkdir", "mkdirat", "no_such_call"], "action": "SCMP_ACT_ERRNO", "errnoRet": 38}]})");
  ContainerHost host("linux/seccomp",
                     {.seccomp_folder = profiles.path(), .seccomp_profile = "no-folders"});
  const auto ran = host.run("mkdir a; grep Seccomp: /proc/self/status");
  EXPECT_THAT(ran.out, HasSubstr("Function not implemented")) << ran.end.message.view();
  EXPECT_THAT(ran.out, HasSubstr("Seccomp:\t2"));
  const auto free = host.run("mkdir a", R"("linux_info": {"seccomp": {"unconfined": true}})");
  EXPECT_EQ(free.end.state, TaskState::Finished);
  const auto none = host.run("true", R"("linux_info": {"seccomp": {"profile_name": "../x"}})");
  EXPECT_THAT(std::string(none.end.message.view()), HasSubstr("expected the name of a file"));
}

TEST(Containers, ShareNoMemoryWithOthers) {
  NEEDS_ROOT();
  std::ofstream("/dev/shm/meseta-test") << "x";
  ContainerHost host("namespaces/ipc");
  const auto ran =
      host.run("ls -A /dev/shm; df --output=size /dev/shm", R"("linux_info": {"shm_size": 3})");
  std::filesystem::remove("/dev/shm/meseta-test");
  EXPECT_THAT(ran.out, Not(HasSubstr("meseta-test")));
  EXPECT_THAT(ran.out, HasSubstr("3072"));
}

TEST(Containers, MayHaveARootOfTheirOwn) {
  NEEDS_ROOT();
  const TempFolder images;
  make_image(images.path("base"));
  images.write("top/name", "top");
  images.write("both", "top\nbase\n");
  ContainerHost host("filesystem/linux,namespaces/pid", {.images = images.path()});
  const std::string command =
      "cat /name; ls /; echo x > /y; echo $MESOS_SANDBOX; pwd; echo > written; cat /dev/null";
  const auto ran =
      host.run(command, R"("mesos": {"image": {"type": "DOCKER", "docker": {"name": "both"}}})");
  EXPECT_EQ(ran.end.state, TaskState::Finished) << ran.end.message.view() << ran.out;
  EXPECT_THAT(ran.out, HasSubstr("top"));
  EXPECT_THAT(ran.out, Not(HasSubstr("root\n")));
  EXPECT_THAT(ran.out, HasSubstr("/mnt/mesos/sandbox\n/mnt/mesos/sandbox\n"));
  EXPECT_TRUE(std::filesystem::exists(ran.sandbox + "/written"));
  EXPECT_FALSE(std::filesystem::exists(images.path("base/y")));
  EXPECT_FALSE(std::filesystem::exists(ran.sandbox + ".root"));
}

TEST(Containers, WithAnImageReadTheirOwnLimitsAndCannotChangeThem) {
  NEEDS_ROOT();
  const TempFolder images;
  make_image(images.path("base"));
  ContainerHost host("filesystem/linux,cgroups/pids", {.pids_max = 77, .images = images.path()});
  const auto ran = host.run(
      "cd /sys/fs/cgroup; if [ -d pids ]; then cd pids; else own=$(tail -1 /proc/self/cgroup); "
      "cd .${own#0::} || exit; fi; echo 99 > pids.max; cat pids.max",
      R"("mesos": {"image": {"type": "DOCKER", "docker": {"name": "base"}}})");
  EXPECT_THAT(ran.out, HasSubstr("77\n")) << ran.end.message.view();
  EXPECT_THAT(ran.out, HasSubstr("Read-only file system"));
}

TEST(Containers, AreRefusedWhatNoIsolatorGives) {
  ContainerHost plain("", {.on_request = "none"});
  EXPECT_THAT(std::string(plain.run("true", kPrivateTmp).end.message.view()),
              HasSubstr("container.volumes: needs --isolation=filesystem/shared"));
  EXPECT_THAT(Containerizers::make("mesos", "namespaces/moon", {}).error().message,
              HasSubstr("expected one or more of namespaces/pid"));
  EXPECT_FALSE(Containerizers::make("podman", "", {}).has_value());
}

// The task uses the network of its group, which has none.
TEST(Isolation, GivesNoTaskOfAGroupTheIpcNamespaceOfTheAgent) {
  NEEDS_ROOT();
  const auto apart = Isolation::make("namespaces/ipc", {});
  const auto together = Isolation::make("", {});
  ASSERT_TRUE(apart.has_value() && together.has_value());
  ContainerConfig container{
      .id = "c", .sandbox = "/srv/box", .spec = {.share_ipc_namespace = true}};
  EXPECT_TRUE((*apart)->prepare(container).has_value());
  container.parent = "/srv/parent";
  const auto refused = (*apart)->prepare(container);
  ASSERT_FALSE(refused.has_value());
  EXPECT_THAT(refused.error().message, HasSubstr("ipc_mode"));
  EXPECT_TRUE((*together)->prepare(container).has_value());
}

TEST(Isolation, GivesATaskOfAGroupThePidNamespaceOfItsExecutorAndNotOfTheAgent) {
  NEEDS_ROOT();
  const auto isolation = Isolation::make("namespaces/pid", {});
  ASSERT_TRUE(isolation.has_value());
  ContainerConfig container{
      .id = "c", .sandbox = "/srv/box", .spec = {.share_pid_namespace = true}};
  EXPECT_EQ((*isolation)->prepare(container)->namespaces & CLONE_NEWPID, 0);

  container.parent = "/srv/parent";
  const auto plan = (*isolation)->prepare(container);
  ASSERT_TRUE(plan.has_value()) << plan.error().message;
  EXPECT_NE(plan->namespaces & CLONE_NEWPID, 0);
  EXPECT_EQ(plan->shared_pids, "/srv/parent.pids");
  EXPECT_FALSE(plan->cgroups.empty());
  EXPECT_TRUE(parse_container_plan(to_text(*plan)) == *plan);

  container.spec.share_pid_namespace = false;
  EXPECT_EQ((*isolation)->prepare(container)->shared_pids, "");
}

TEST(Isolation, IsRefusedAtTheStartToWhoIsNotRoot) {
  constexpr uid_t kNobody = 65534;
  const uid_t user = geteuid();
  ASSERT_EQ(seteuid(user == 0 ? kNobody : user), 0);
  for (const char* const name :
       {"namespaces/pid", "namespaces/ipc", "filesystem/shared", "filesystem/linux", "cgroups/cpu",
        "cgroups/mem", "cgroups/pids", "cgroups/blkio", "cgroups/devices", "linux/capabilities"}) {
    const auto made = Isolation::make(name, {});
    EXPECT_EQ(made ? "" : made.error().message,
              std::string(name) + " needs root: leave it out, or run the agent as root");
  }
  EXPECT_TRUE(Isolation::make("disk/du,posix/rlimits,linux/seccomp,linux/nnp", {}).has_value());
  ASSERT_EQ(seteuid(user), 0);
}

TEST(Isolation, IsRefusedAtTheStartToRootWithoutTheRightToMount) {
  NEEDS_ROOT();
  // Each thread has its own privileges.
  std::thread([] {
    ASSERT_EQ(prctl(PR_CAPBSET_DROP, CAP_SYS_ADMIN), 0);
    for (const char* const name :
         {"namespaces/pid", "namespaces/ipc", "filesystem/shared", "filesystem/linux"}) {
      const auto made = Isolation::make(name, {});
      EXPECT_THAT(made ? "" : made.error().message, HasSubstr("needs CAP_SYS_ADMIN")) << name;
    }
    EXPECT_TRUE(Isolation::make("linux/capabilities", {}).has_value());
  }).join();
}

}  // namespace
}  // namespace meseta
