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

// Returns the children of this process, including the task's orphaned processes that it has
// adopted.
std::vector<pid_t> children() {
  std::vector<pid_t> found;
  const pid_t self = getpid();
  DIR* const processes = opendir("/proc");
  if (processes == nullptr) return found;
  while (const dirent* const entry = readdir(processes)) {
    const int pid = std::atoi(entry->d_name);
    if (pid <= 0) continue;
    const std::string line = read_proc_file(pid, "stat");
    // The state and the parent's id follow the process name, as in `) S 123`. The name may contain
    // any character, so search from the end.
    const std::size_t name_end = line.rfind(") ");
    if (name_end != std::string::npos && std::atoi(line.c_str() + name_end + 4) == self) {
      found.push_back(pid);
    }
  }
  closedir(processes);
  return found;
}

}  // namespace

// An inner init (see main.cpp) runs as root, sees the task's mounts, and is outside of the task's
// cgroups. It therefore checks that /proc is genuine, so that the task cannot make it open a device
// or a pipe.
std::string read_proc_file(pid_t process, const char* name) {
  const std::string path = std::to_string(process) + "/" + name;
  // The outer init can trust /proc. An inner init is recognized because it is process 1, or because
  // its parent is outside of its PID namespace and so has the id 0.
  if (getpid() != 1 && getppid() != 0) return text_of("/proc/" + path);
  const Descriptor all(open("/proc", O_PATH | O_DIRECTORY | O_CLOEXEC));
  struct statfs about {};
  if (fstatfs(all.get(), &about) != 0 || about.f_type != PROC_SUPER_MAGIC) return {};
  return read_and_close(open_within(all.get(), path, O_RDONLY, kInMountWithoutLinks).release());
}

void signal_other_children(pid_t group, int signal) {
  for (const pid_t pid : children()) {
    if (getpgid(pid) != group) kill(pid, signal);
  }
}

void kill_all(const std::vector<ContainerPlan::Cgroup>& cgroups) {
  for (const ContainerPlan::Cgroup& cgroup : cgroups) kill_cgroup(cgroup.folder);
  // When a child ends, this process adopts the child's children, so repeat until no child is left.
  // waitpid() is tried first, because usually there are no children, and scanning /proc is slow on
  // a machine with many processes.
  while (waitpid(-1, nullptr, WNOHANG) >= 0 || errno != ECHILD) {
    for (const pid_t pid : children()) kill(pid, SIGKILL);
    waitpid(-1, nullptr, 0);
  }
}

}  // namespace meseta::init
