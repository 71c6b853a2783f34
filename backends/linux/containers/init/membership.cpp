#include "backends/linux/containers/init/membership.hpp"

#include <fcntl.h>
#include <linux/sched.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdint>

namespace meseta::init {
namespace {

pid_t fork_into(int cgroup) {
  clone_args arguments{};
  arguments.flags = CLONE_INTO_CGROUP;
  arguments.exit_signal = SIGCHLD;
  arguments.cgroup = static_cast<std::uint64_t>(cgroup);
  return static_cast<pid_t>(syscall(SYS_clone3, &arguments, sizeof arguments));
}

}  // namespace

// Moving a process between cgroups takes ten milliseconds or more, because the kernel first stops
// all other processes from forking. To avoid that, this class moves only a thread with cgroups
// version 1, and starts the child directly in the cgroup with version 2.
Membership::Membership(const ContainerPlan& plan, const ErrorPipe& errors) {
  for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) {
    int members = open((cgroup.folder + "/tasks").c_str(), O_WRONLY | O_CLOEXEC);
    if (members < 0) {
      members = open((cgroup.folder + "/cgroup.procs").c_str(), O_WRONLY | O_CLOEXEC);
      folder_ = open(cgroup.folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    }
    errors.check(members >= 0, cgroup.folder);
    members_.push_back(members);
  }
  if (members_.size() > 1) folder_ = -1;
}

void Membership::enter(const ErrorPipe& errors) const {
  for (const int members : members_) {
    errors.check(write(members, "0", 1) == 1, "cgroup");
  }
}

pid_t Membership::fork(const ErrorPipe& errors) const {
  if (folder_ >= 0) {
    const pid_t member = fork_into(folder_);
    // Fall back to fork() only after ENOSYS or EPERM, which is how seccomp filters refuse
    // clone3(2). Other errors must be returned, because moving a process into a cgroup would bypass
    // the cgroup's process limit.
    if (member >= 0 || (errno != ENOSYS && errno != EPERM)) return member;
  }
  const pid_t child = ::fork();
  if (child == 0) enter(errors);
  return child;
}

}  // namespace meseta::init
