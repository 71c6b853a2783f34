// These functions end all processes of a task, even processes that try to escape.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"

namespace meseta::init {

// Returns the content of /proc/PID/`name` for `process`. Returns an empty string if an image or a
// volume has put another file at that path.
std::string read_proc_file(pid_t process, const char* name);

// Sends `signal` to each child of this process that is not in the process group `group`. The
// children include the task's orphaned processes, which this process adopts.
void signal_other_children(pid_t group, int signal);

// Kills all processes in `cgroups` and all descendants of this process, and returns when none is
// left. This process must be the subreaper of the task's processes.
void kill_all(const std::vector<ContainerPlan::Cgroup>& cgroups);

}  // namespace meseta::init
