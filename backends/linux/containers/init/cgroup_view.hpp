// The cgroup view is /sys/fs/cgroup of a container with an image: its own cgroups, read-only.
// Runtimes such as the JVM read their limits there.
//
//     version 1   /sys/fs/cgroup/memory/memory.limit_in_bytes
//     version 2   /sys/fs/cgroup/memory.max
//
// In a hierarchy where the container has no cgroup, it sees that of the agent, which it is in.
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

// Call while the host's root is the root. `sys`: the container's /sys, mounted already.
void mount_cgroups(const ContainerPlan& plan, int sys, const ErrorPipe& errors);

// Call in the container and in its cgroups. With version 2, programs append the path in
// /proc/self/cgroup to /sys/fs/cgroup, so this process gets a namespace in which that path is `/`.
void enter_cgroup_namespace(const ErrorPipe& errors);

}  // namespace meseta::init
