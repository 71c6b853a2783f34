#include "backends/linux/containers/common/leftover_processes.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <map>
#include <set>
#include <system_error>
#include <thread>

#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

constexpr std::chrono::seconds kLeftoverTimeout{10};

// TaskMarkers holds the signs by which the processes of a task are recognized. The environment
// alone is not enough, because a program can clear or overwrite it.
struct TaskMarkers {
  // The task's MESOS_SANDBOX variable with a zero byte on each side, as it appears in
  // /proc/PID/environ.
  std::string variable;
  std::string output;  // The common prefix of the paths of the task's `stdout` and `stderr`.
  int session = 0;
};

bool matches_markers(int pid, const ProcessStat& process, const TaskMarkers& marks) {
  if (marks.session != 0 && process.session == marks.session) return true;
  const fs::path folder = "/proc/" + std::to_string(pid);
  const std::string variables = '\0' + read_file(folder / "environ").value_or("");
  if (variables.find(marks.variable) != std::string::npos) return true;
  constexpr std::array kOutputs{"fd/1", "fd/2"};
  return std::any_of(kOutputs.begin(), kOutputs.end(), [&](const char* file) {
    std::error_code error;
    return fs::read_symlink(folder / file, error).string().starts_with(marks.output);
  });
}

// Returns the pids of the processes that match `marks`, and of all their descendants.
std::set<int> find_processes(const TaskMarkers& marks) {
  std::map<int, ProcessStat> others = read_processes();
  std::erase_if(others, [](const auto& process) {
    return process.first == getpid() || process.second.state == 'Z';
  });
  std::set<int> found;
  for (const auto& [pid, process] : others) {
    if (matches_markers(pid, process, marks)) found.insert(pid);
  }
  for (std::size_t before = 0; before != found.size();) {
    before = found.size();
    for (const auto& [pid, process] : others) {
      if (found.contains(process.parent)) found.insert(pid);
    }
  }
  return found;
}

bool kill_matching(const TaskMarkers& marks) {
  bool killed = false;
  for (const int pid : find_processes(marks)) killed = kill(pid, SIGKILL) == 0 || killed;
  return killed;
}

}  // namespace

void kill_leftover_processes(const std::string& sandbox, int init) {
  if (sandbox.empty()) return;
  std::error_code error;
  // Resolve symbolic links, because /proc shows the canonical paths of open files.
  const fs::path folder = fs::weakly_canonical(sandbox, error);
  const TaskMarkers marks{.variable = '\0' + ("MESOS_SANDBOX=" + sandbox) + '\0',
                          .output = (folder / "std").string(),
                          .session = init};
  const auto end = std::chrono::steady_clock::now() + kLeftoverTimeout;
  while (kill_matching(marks) && std::chrono::steady_clock::now() < end) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

}  // namespace meseta
