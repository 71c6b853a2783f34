// describe_containers() queries the status and resource usage of containers that can belong to
// different containerizers.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/containerizers/containerizer.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"

namespace meseta {

using UsageQuestion = decltype(&Containerizer::usage);

// Queries `containers`, and later calls `done` with one entry for each, in the same order. Each
// input entry is a containerizer and a container id, and the containerizer is null if the task has
// no container. `question` is the Containerizer function that measures the usage.
void describe_containers(Reactor& reactor,
                         const std::vector<std::pair<Containerizer*, std::string>>& containers,
                         UsageQuestion question,
                         std::function<void(HostLauncher::RunningContainers)> done);

}  // namespace meseta
