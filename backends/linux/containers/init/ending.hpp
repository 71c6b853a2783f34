// Ends all processes of a task, whatever they do against it.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"

namespace meseta::init {

// A file of /proc/PID. Empty if an image or a volume has put another file in its place.
std::string text_of_process(pid_t process, const char* name);

// Asks the children of this process to end that are not in the group. Processes of the task whose
// parents have ended are children of this process.
void ask_others(pid_t group, int signal);

// Returns when this process has no children left, and the cgroups have no processes. This must be
// the subreaper of the task's processes.
void end_all(const std::vector<ContainerPlan::Cgroup>& cgroups);

}  // namespace meseta::init
