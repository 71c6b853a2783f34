// The namespaces of a Docker container are its own, unless its `linux_info` shares the agent's.
#pragma once

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/containerizers/docker/body.hpp"

namespace meseta::docker {

// Also sets the size of /dev/shm.
[[nodiscard]] Result<void> set_namespaces(const ContainerConfig& container, DockerBody& body);

}  // namespace meseta::docker
