#include "backends/linux/containers/init/ending.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/vfs.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <string>

#include "backends/linux/containers/common/kill_cgroup.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/open_within.hpp"

namespace meseta::init {

namespace {

// Children of this process, among them processes of the task whose parents have ended.
std::vector<pid_t> children() {
  std::vector<pid_t> found;
  const pid_t self = getpid();
  DIR* const processes = opendir("/proc");
  if (processes == nullptr) return found;
  while (const dirent* const entry = readdir(processes)) {
    const int pid = std::atoi(entry->d_name);
    if (pid <= 0) continue;
    const std::string line = text_of_process(pid, "stat");
    // After the name, which may hold anything: `) S 123`.
    const std::size_t name_end = line.rfind(") ");
    if (name_end != std::string::npos && std::atoi(line.c_str() + name_end + 4) == self) {
      found.push_back(pid);
    }
  }
  closedir(processes);
  return found;
}

}  // namespace

// An inner init is root among the task's mounts, and outside of its cgroups. It must not open a
// device or a pipe of the task's choice.
std::string text_of_process(pid_t process, const char* name) {
  const std::string path = std::to_string(process) + "/" + name;
  // The parent of an inner init is outside of its PID namespace, and so has the id 0.
  if (getpid() != 1 && getppid() != 0) return text_of("/proc/" + path);
  const Descriptor all(open("/proc", O_PATH | O_DIRECTORY | O_CLOEXEC));
  struct statfs about {};
  if (fstatfs(all.get(), &about) != 0 || about.f_type != PROC_SUPER_MAGIC) return {};
  return rest_of(open_within(all.get(), path, O_RDONLY, kInMountWithoutLinks).release());
}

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
