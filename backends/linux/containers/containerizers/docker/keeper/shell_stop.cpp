#include "backends/linux/containers/containerizers/docker/keeper/shell_stop.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <sstream>
#include <vector>

#include "backends/linux/containers/containerizers/docker/container_processes.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta::docker {

namespace {

// Returns the program name of the process `pid`, without its folder, and the first argument.
std::array<std::string, 2> command_of(int pid) {
  std::istringstream all(read_file("/proc/" + std::to_string(pid) + "/cmdline").value_or(""));
  std::array<std::string, 2> words;
  for (std::string& word : words) std::getline(all, word, '\0');
  words[0].erase(0, words[0].rfind('/') + 1);
  return words;
}

// Returns the pid of the container's own program. With the Docker parameter `init`, the first
// process is an init program, and the container's program is its oldest child.
int main_program_pid(int first) {
  const std::string name = command_of(first)[0];
  if (name != "docker-init" && name != "podman-init") return first;
  const std::string id = std::to_string(first);
  return std::atoi(read_file("/proc/" + id + "/task/" + id + "/children").value_or("").c_str());
}

// Returns true if `signal` is in the signal mask named `set`, such as `SigCgt`, in
// /proc/PID/status.
bool has_signal(int pid, const char* set, int signal) {
  return (std::strtoull(status_field(pid, set).c_str(), nullptr, 16) >> (signal - 1) & 1U) != 0;
}

// Waits until the process `pid` is stopped. Until SIGSTOP has taken effect, another signal can
// still kill a shell that is not process 1.
bool await_stop(int pid) {
  constexpr int kAttemptsMax = 200;
  for (int attempt = 0; attempt < kAttemptsMax; ++attempt) {
    if (status_field(pid, "State").starts_with('T')) return true;
    poll(nullptr, 0, 5);
  }
  return false;
}

}  // namespace

bool ShellStop::send(int signal) {
  const int shell = main_program_pid(family_.first());
  const Descriptor process = family_.open(shell);
  const auto [name, argument] = command_of(shell);
  if (process.get() < 0 || (name != "sh" && name != "ash" && name != "dash" && name != "bash")) {
    return false;
  }
  const bool traps = has_signal(shell, "SigCgt", signal);
  if (traps && argument != "-c") return false;
  if (!traps && !has_signal(shell, "SigIgn", signal) && signal != SIGWINCH) {
    suspended_pid_ = shell;
    if (!signal_process(process, SIGSTOP)) signaled_pids_ = family_.others();
  }
  // If possible, signal the whole process group in one call, so that no newly started process is
  // missed.
  const bool group = geteuid() == 0 && getpgid(shell) == shell &&
                     (suspended_pid_ == 0 || await_stop(shell)) && kill(-shell, signal) == 0;
  std::vector<int> rest;
  if (!group && suspended_pid_ == 0) rest.push_back(shell);
  for (const int pid : family_.others()) {
    if (pid == shell) continue;
    // A daemon has left the shell's process group, but is signaled too if it is a child of the
    // suspended shell or of the first process.
    const int parent = std::atoi(status_field(pid, "PPid").c_str());
    const bool abandoned = suspended_pid_ != 0 && (parent == shell || parent == family_.first());
    if (getpgid(pid) == shell ? !group : abandoned) rest.push_back(pid);
  }
  return family_.send(signal, rest);
}

bool ShellStop::can_kill_shell() {
  program_ = Descriptor();
  if (suspended_pid_ == 0) return false;
  // Look twice, because a program can start another program and exit while the process list is
  // being read.
  for (int round = 0; round < 2; ++round) {
    for (const int pid : family_.others()) {
      if (signaled_pids_ &&
          std::find(signaled_pids_->begin(), signaled_pids_->end(), pid) == signaled_pids_->end())
        continue;
      if (pid != suspended_pid_) program_ = family_.open(pid);
      if (program_.get() >= 0) return false;
    }
  }
  return true;
}

}  // namespace meseta::docker
