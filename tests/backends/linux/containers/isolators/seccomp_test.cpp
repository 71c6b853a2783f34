#include "backends/linux/containers/isolators/seccomp.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

constexpr std::uint64_t kAll = ~std::uint64_t{0};

TEST(Seccomp, SomeRulesAreForThoseWithACapability) {
  const std::string profile = R"({"defaultAction": "SCMP_ACT_ERRNO", "syscalls": [
    {"names": ["read"], "action": "SCMP_ACT_ALLOW"},
    {"names": ["mount"], "action": "SCMP_ACT_ALLOW", "includes": {"caps": ["CAP_SYS_ADMIN"]}}]})";
  const auto all = compile_seccomp_profile(profile, kAll);
  const auto none = compile_seccomp_profile(profile, 0);
  const auto unsaid = compile_seccomp_profile(profile, std::nullopt);
  ASSERT_TRUE(all.has_value() && none.has_value() && unsaid.has_value());
  EXPECT_NE(*all, *none);
  EXPECT_EQ(*unsaid, *none);
}

TEST(Seccomp, OnlyTheExactNameStandsForACapability) {
  const auto counts = [](const std::string& name, std::optional<std::uint64_t> capabilities) {
    const std::string profile = R"({"defaultAction": "SCMP_ACT_ERRNO", "syscalls": [
      {"names": ["mount"], "action": "SCMP_ACT_ALLOW", "includes": {"caps": [")" +
                                name + R"("]}}]})";
    return compile_seccomp_profile(profile, capabilities).value() !=
           compile_seccomp_profile(profile, 0).value();
  };
  EXPECT_TRUE(counts("CAP_CHECKPOINT_RESTORE", std::uint64_t{1} << 40U));
  EXPECT_TRUE(counts("CAP_SYS_CHROOT", std::nullopt));
  for (const char* const name :
       {"cap_chown", "CHOWN", "0", "CAP_CHOWN,", "CAP_CHOWNS", "ALL", ""}) {
    EXPECT_FALSE(counts(name, kAll)) << name;
  }
}

TEST(Seccomp, WhatIsNoProfileIsRefused) {
  for (const char* const text : {"", "{}", R"({"defaultAction": "allow"})",
                                 R"({"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{}]})"}) {
    EXPECT_FALSE(compile_seccomp_profile(text, 0).has_value()) << text;
  }
}

#if defined(__x86_64__)

// The signal that ends a process which makes a call as 32-bit programs do. 0: none does.
int signal_of_32_bit_call(std::string program) {
  const pid_t child = fork();
  if (child == 0) {
    sock_fprog filter{.len = static_cast<unsigned short>(program.size() / sizeof(sock_filter)),
                      .filter = reinterpret_cast<sock_filter*>(program.data())};
    const bool filtered =
        program.empty() || (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
                            prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0);
    constexpr int kGetpid = 20;
    int answer = kGetpid;
    if (filtered) asm volatile("int $0x80" : "+a"(answer) : : "memory", "r8", "r9", "r10", "r11");
    _exit(filtered ? 0 : 1);
  }
  int status = 0;
  EXPECT_EQ(waitpid(child, &status, 0), child);
  EXPECT_TRUE(WIFSIGNALED(status) || WEXITSTATUS(status) == 0);
  return WIFSIGNALED(status) ? WTERMSIG(status) : 0;
}

TEST(Seccomp, AProfileNamesOtherArchitectures) {
  if (signal_of_32_bit_call("") != 0) GTEST_SKIP() << "needs a kernel that runs 32-bit programs";
  const std::string rules = R"("defaultAction": "SCMP_ACT_ALLOW", "syscalls": [
    {"names": ["mkdir"], "action": "SCMP_ACT_ERRNO"}])";
  EXPECT_EQ(signal_of_32_bit_call(*compile_seccomp_profile("{" + rules + "}", 0)), SIGSYS);
  for (
      const char* const others :
      {R"("archMap": [{"architecture": "SCMP_ARCH_X86_64", "subArchitectures": ["SCMP_ARCH_X86"]}])",
       R"("architectures": ["SCMP_ARCH_X86_64", "SCMP_ARCH_X86"])"}) {
    const auto program = compile_seccomp_profile("{" + rules + ", " + others + "}", 0);
    EXPECT_EQ(signal_of_32_bit_call(*program), 0) << others;
  }
}

#endif

TEST(Seccomp, TheCapabilitiesOfATaskCountInWhateverOrderIsolatorsAreNamed) {
  NEEDS_ROOT();
  const TempFolder profiles;
  profiles.write("time", R"({"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [
    {"names": ["mkdir", "mkdirat"], "action": "SCMP_ACT_ERRNO", "errnoRet": 38,
     "excludes": {"caps": ["CAP_SYS_TIME"]}}]})");
  for (const char* const isolation :
       {"linux/seccomp,linux/capabilities", "linux/capabilities,linux/seccomp"}) {
    ContainerHost host(isolation, {.seccomp_folder = profiles.path(), .seccomp_profile = "time"});
    const auto with = host.run("mkdir a", R"("linux_info": {
      "effective_capabilities": {"capabilities": ["SYS_TIME"]}})");
    EXPECT_EQ(with.end.state, TaskState::Finished) << with.out;
    const auto without = host.run("mkdir a", R"("linux_info": {
      "effective_capabilities": {"capabilities": ["CHOWN"]}})");
    EXPECT_THAT(without.out, HasSubstr("Function not implemented"));
  }
}

}  // namespace
}  // namespace meseta
