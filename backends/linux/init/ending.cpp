#include "backends/linux/init/ending.hpp"

#include <dirent.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <string>

#include "backends/linux/container/kill_cgroup.hpp"
#include "backends/linux/init/program.hpp"

namespace meseta::init {

namespace {

// Children of this process, among them processes of the task whose parents have ended.
std::vector<pid_t> children() {
  std::vector<pid_t> found;
  DIR* const processes = opendir("/proc");
  if (processes == nullptr) return found;
  while (const dirent* const entry = readdir(processes)) {
    const int pid = std::atoi(entry->d_name);
    if (pid <= 0) continue;
    const std::string line = text_of("/proc/" + std::to_string(pid) + "/stat");
    // After the name, which may hold anything: `) S 123`.
    const std::size_t name_end = line.rfind(") ");
    if (name_end != std::string::npos && std::atoi(line.c_str() + name_end + 4) == getpid()) {
      found.push_back(pid);
    }
  }
  closedir(processes);
  return found;
}

}  // namespace

void ask_others(pid_t group, int signal) {
  for (const pid_t pid : children()) {
    if (getpgid(pid) != group) kill(pid, signal);
  }
}

void end_all(const std::vector<ContainerPlan::Cgroup>& cgroups) {
  for (const ContainerPlan::Cgroup& cgroup : cgroups) kill_cgroup(cgroup.folder);
  // When a child ends, its children become ours, so this goes on until there are none. Mostly there
  // are none at first, and to look for them takes long where many processes run.
  while (waitpid(-1, nullptr, WNOHANG) >= 0 || errno != ECHILD) {
    for (const pid_t pid : children()) kill(pid, SIGKILL);
    waitpid(-1, nullptr, 0);
  }
}

}  // namespace meseta::init
