// The user, capabilities, seccomp profile and limits of a Docker container.
//
// The isolators of the Mesos containerizer decide, so that a task gets the same from both.
#pragma once

#include "backends/linux/containers/containerizers/docker/body.hpp"
#include "backends/linux/containers/containerizers/docker/request.hpp"

namespace meseta::docker {

// Comes before the parameters, which override it.
[[nodiscard]] Result<void> set_rights(const ContainerConfig& container,
                                      const DockerOptions& options, DockerBody& body);

}  // namespace meseta::docker
