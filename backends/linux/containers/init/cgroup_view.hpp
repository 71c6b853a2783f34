// These functions build /sys/fs/cgroup for a container with an image. It shows the container's own
// cgroups, read-only, because runtimes such as the JVM read their limits from these files:
//
//     version 1   /sys/fs/cgroup/memory/memory.limit_in_bytes
//     version 2   /sys/fs/cgroup/memory.max
//
// In a hierarchy where the container has no cgroup of its own, its processes stay in the agent's
// cgroup, so the container sees that cgroup.
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

// Mounts the container's cgroups below `sys`, which is the container's /sys and must already be
// mounted. Call it before the process switches to the container's root.
void mount_cgroups(const ContainerPlan& plan, int sys, const ErrorPipe& errors);

// With cgroups version 2, moves this process into a new cgroup namespace in which its cgroup has
// the path `/`. This is needed because programs append the path in /proc/self/cgroup to
// /sys/fs/cgroup. The process must already be in the container and in the container's cgroups.
void enter_cgroup_namespace(const ErrorPipe& errors);

}  // namespace meseta::init
