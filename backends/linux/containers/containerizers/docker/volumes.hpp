// The sandbox and the volumes of a Docker container, from the fields and parameters of its task.
#pragma once

#include <string>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/containerizers/docker/body.hpp"

namespace meseta::docker {

// `inside`: the sandbox as the container sees it.
[[nodiscard]] Result<void> set_volumes(const ContainerConfig& container, const std::string& inside,
                                       DockerBody& body);

// The parameters `volume` and `mount`. A source that begins with a dot is in the sandbox.
[[nodiscard]] Result<void> apply_volume(const std::string& value, DockerBody& body);
[[nodiscard]] Result<void> apply_mount(const std::string& value, DockerBody& body);

}  // namespace meseta::docker
