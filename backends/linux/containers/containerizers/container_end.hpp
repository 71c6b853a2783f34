// These functions find out how a container under a meseta-init ended, and remove what is left of
// the container.
#pragma once

#include <string>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/containerizers/container_launch.hpp"
#include "backends/linux/containers/containerizers/isolation.hpp"

namespace meseta {

// Returns how the container ended, after its meseta-init has exited. If meseta-init was killed and
// left no status, this function also kills the remaining processes and removes the container.
// `init` is the pid that meseta-init had, or 0 if the pid is unknown.
[[nodiscard]] ContainerEnd read_end(const InitFolder& folder, const std::string& sandbox, int init,
                                    const Isolation& isolation, bool alarmed);

// Removes what is left of a container that has ended, including its task folder. Returns the steps
// that were taken.
ContainerSteps remove_ended(const TaskFolder& task, const Isolation& isolation);

}  // namespace meseta
