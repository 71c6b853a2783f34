// set_rights() sets the user, capabilities, seccomp profile and resource limits of a Docker
// container.
//
// It reuses the isolators of the Mesos containerizer for these decisions, so that a task gets the
// same rights from both containerizers.
#pragma once

#include "backends/linux/containers/containerizers/docker/body.hpp"
#include "backends/linux/containers/containerizers/docker/request.hpp"

namespace meseta::docker {

// Adds the container's user, capabilities, seccomp profile and limits to `body`. Call this function
// before the task's Docker parameters are applied, which override these settings.
[[nodiscard]] Result<void> set_rights(const ContainerConfig& container,
                                      const DockerOptions& options, DockerBody& body);

}  // namespace meseta::docker
