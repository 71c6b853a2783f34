// These functions mount the sandbox and the volumes of a Docker container, from the fields and
// Docker parameters of its task.
#pragma once

#include <string>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/containerizers/docker/body.hpp"

namespace meseta::docker {

// Adds the mounts for the container's sandbox and volumes to `body`. `inside` is the path at which
// the container sees its sandbox.
[[nodiscard]] Result<void> set_volumes(const ContainerConfig& container, const std::string& inside,
                                       DockerBody& body);

// These two functions apply the Docker parameters `volume` and `mount`. A source path that begins
// with a dot is resolved in the sandbox.
[[nodiscard]] Result<void> apply_volume(const std::string& value, DockerBody& body);
[[nodiscard]] Result<void> apply_mount(const std::string& value, DockerBody& body);

}  // namespace meseta::docker
