// NEEDS_ROOT() is the check that skips tests of containers without all rights of root. Other
// helpers for the host are here, too: an image and a count of processes.
#pragma once

#include <gtest/gtest.h>
#include <sched.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <system_error>
#include <thread>

#include "backends/linux/containers/common/isolator.hpp"
#include "tests/backends/linux/closed_port.hpp"

namespace meseta {

// What this process lacks to make containers; empty: nothing. Root in a container of Docker has no
// right to make namespaces, and can only read its cgroups.
inline std::string lack_for_containers() {
  if (geteuid() != 0) return "root";
  int refused = 0;
  std::thread([&refused] { refused = unshare(CLONE_NEWNS) == 0 ? 0 : errno; }).join();
  if (refused != 0) return std::string("namespaces (CAP_SYS_ADMIN): ") + std::strerror(refused);
  const bool writable = access("/sys/fs/cgroup/cgroup.procs", W_OK) == 0 ||
                        access("/sys/fs/cgroup/pids/cgroup.procs", W_OK) == 0;
  return writable ? "" : "cgroups that can be written, in /sys/fs/cgroup";
}

// If REQUIRE_LINUX is set, the test fails instead, so that it cannot be skipped by mistake.
#define NEEDS_ROOT()                                                      \
  if (const std::string lack = lack_for_containers(); !lack.empty()) {    \
    ASSERT_EQ(std::getenv("REQUIRE_LINUX"), nullptr) << "needs " << lack; \
    GTEST_SKIP() << "needs " << lack;                                     \
  }

// Runs a command in the container of `work`/plan without an agent, in the folder `sandbox`. `owner`
// is the argument of the init.
inline int run_init(const std::string& work, const std::string& sandbox, const std::string& command,
                    const std::string& owner = "-") {
  return std::system(("cd " + sandbox + " && " MESETA_INIT " " + work + " " + owner + " ends 0,0 " +
                      command + " 3>/dev/null 4>/dev/null")
                         .c_str());
}

// With a registry that cannot be reached, as no test asks that of Docker.
inline IsolationOptions without_registry(IsolationOptions options) {
  static const ClosedPort kNowhere;
  options.registry = "127.0.0.1:" + std::to_string(kNowhere.port());
  return options;
}

// Makes an image from the host's shell, a few programs and their libraries. Its file `name`
// contains `image`.
inline void make_image(const std::string& folder) {
  const std::string script =
      "set -e; mkdir -p " + folder + "/bin; cd " + folder +
      "; for program in sh ls cat id mknod sleep tail; do for file in $(which $program) "
      "$(ldd $(which $program) | grep -o '/[^ ]*'); do mkdir -p "
      "./$(dirname $file); cp -L $file ./$file; done; done; "
      "cp usr/bin/* bin/ 2>/dev/null || true; echo image > name";
  ASSERT_EQ(std::system(script.c_str()), 0);
}

// Empty for processes of the kernel and for those that have ended.
inline std::string command_line_of(const std::filesystem::path& process) {
  std::error_code none;
  std::ostringstream line;
  // A process that is just starting its program has a file before it has arguments.
  for (int i = 0; i < 1'000; ++i) {
    line << std::ifstream(process / "cmdline").rdbuf();
    if (!line.str().empty() || std::filesystem::read_symlink(process / "exe", none).empty()) break;
    line.clear();
    usleep(1'000);
  }
  return line.str();
}

// The number of processes on the host whose command line contains the text.
inline int count_processes(const std::string& text) {
  int found = 0;
  std::error_code error;
  for (const auto& process : std::filesystem::directory_iterator("/proc", error)) {
    if (command_line_of(process.path()).find(text) != std::string::npos) ++found;
  }
  return found;
}

}  // namespace meseta
