// set_namespaces() chooses the PID and IPC namespaces of a Docker container. The container gets its
// own, unless its `linux_info` asks to share the agent's namespaces.
#pragma once

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/containerizers/docker/body.hpp"

namespace meseta::docker {

// Sets the container's PID and IPC modes and the size of its /dev/shm in `body`.
[[nodiscard]] Result<void> set_namespaces(const ContainerConfig& container, DockerBody& body);

}  // namespace meseta::docker
