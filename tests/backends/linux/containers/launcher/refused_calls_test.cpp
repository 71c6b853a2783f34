// Tasks of an agent that itself runs under a seccomp filter, as in a container of Docker.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <array>
#include <cerrno>
#include <thread>

#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

// Runs `test` in a thread for which clone3(2) fails, as it does for all that the thread starts.
void without_clone3(void (*test)()) {
  std::thread([test] {
    std::array<sock_filter, 4> steps{{
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_clone3, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    }};
    const sock_fprog filter{.len = steps.size(), .filter = steps.data()};
    ASSERT_EQ(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0), 0);
    ASSERT_EQ(prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter), 0);
    test();
  }).join();
}

TEST(ContainerLauncher, ATaskRunsWhereClone3IsRefused) {
  without_clone3([] {
    ContainerHost host("");
    const auto ran = host.run("grep Seccomp: /proc/self/status");
    EXPECT_EQ(ran.end.state, TaskState::Finished) << ran.end.message.view();
    EXPECT_EQ(ran.out, "Seccomp:\t2\n");
  });
}

// Only cgroups of version 2 are entered with that call.
TEST(Containers, HaveTheirNamespacesAndCgroupsWhereClone3IsRefused) {
  NEEDS_ROOT();
  without_clone3([] {
    ContainerHost host("namespaces/pid,cgroups/pids", {.pids_max = 20});
    const auto ran = host.run("echo parent $PPID; for i in $(seq 100); do sleep 100 & done");
    EXPECT_THAT(ran.out, testing::HasSubstr("parent 1\n")) << ran.end.message.view();
    EXPECT_THAT(ran.out, testing::HasSubstr("Cannot fork"));
  });
}

}  // namespace
}  // namespace meseta
