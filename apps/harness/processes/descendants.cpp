#include "harness/processes/descendants.hpp"

#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstring>
#include <sstream>

#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::harness {

namespace {

// The limit for the list that descendants() returns. end_descendants() has no such limit.
constexpr std::size_t kDescendantsMax = 10'000;
constexpr Duration kDyingMax = seconds(20);
constexpr int kDyingPauseMs = 5;
constexpr const char* kOwnChildren = "/proc/thread-self/children";

void add_children(int parent, std::vector<int>& to) {
  const auto add_listed = [&](const std::string& path) {
    std::istringstream listed(read_file(path).value_or(""));
    for (int pid = 0; listed >> pid;) to.push_back(pid);
  };
  // Some kernels lack the `children` files in /proc, so we scan all processes instead.
  if (access(kOwnChildren, R_OK) != 0) {
    for (const auto& [pid, process] : read_processes()) {
      if (process.parent == parent) to.push_back(pid);
    }
  } else if (parent == getpid()) {
    add_listed(kOwnChildren);
  } else {
    for_each_entry("/proc/" + std::to_string(parent) + "/task",
                   [&](const std::string& thread) { add_listed(thread + "/children"); });
  }
}

// Sends the signal to each child. A child with its own process group gets the signal together with
// that group, so that the members cannot react to each other's exit.
void signal_children(int signal) {
  std::vector<int> children;
  add_children(getpid(), children);
  for (const int child : children) {
    // Check that this really is our child. If /proc belongs to another pid namespace, its pids
    // refer to different processes here.
    siginfo_t info{};
    if (waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOHANG | WNOWAIT) != 0) continue;
    const int group = getpgid(child);
    kill(group > 1 && group != getpgrp() ? -group : child, signal);
  }
}

bool has_living_children() {
  for (;;) {
    const int ended = waitpid(-1, nullptr, WNOHANG);
    if (ended <= 0) return ended == 0;
  }
}

}  // namespace

void adopt_orphans(int parent) {
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (getppid() != parent) kill(getpid(), SIGTERM);
}

bool is_asked_to_end() {
  sigset_t pending;
  sigpending(&pending);
  return sigismember(&pending, SIGTERM) == 1;
}

std::vector<int> descendants(int other) {
  std::vector<int> found;
  if (other != 0) found.push_back(other);
  add_children(getpid(), found);
  for (std::size_t i = 0; i < found.size() && found.size() < kDescendantsMax; ++i) {
    add_children(found[i], found);
  }
  return found;
}

bool end_descendants(Duration grace) {
  const planning::Stopwatch since;
  if (grace > Duration{}) signal_children(SIGTERM);
  for (;;) {
    const Duration passed = since.elapsed();
    if (passed >= grace) signal_children(SIGKILL);
    if (!has_living_children()) return true;
    if (passed > grace + kDyingMax) return false;
    poll(nullptr, 0, kDyingPauseMs);
  }
}

std::string exit_in_words(int status) {
  if (!WIFSIGNALED(status)) return "exited with status " + std::to_string(WEXITSTATUS(status));
  return "was ended by signal " + std::to_string(WTERMSIG(status)) + " (" +
         strsignal(WTERMSIG(status)) + ")";
}

}  // namespace meseta::harness
