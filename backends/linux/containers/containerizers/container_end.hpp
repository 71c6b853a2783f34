// How a container under a meseta-init ended, and the removal of what is left of it.
#pragma once

#include <string>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/containerizers/container_launch.hpp"
#include "backends/linux/containers/containerizers/isolation.hpp"

namespace meseta {

// Of a container whose init has ended. `init`: its process id; 0: it is not known.
[[nodiscard]] ContainerEnd read_end(const InitFolder& folder, const std::string& sandbox, int init,
                                    const Isolation& isolation, bool alarmed);

// Of a container that has ended.
ContainerSteps remove_ended(const TaskFolder& task, const Isolation& isolation);

}  // namespace meseta
