// describe_containers() is the question about containers of several containerizers at once.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/containerizers/containerizer.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"

namespace meseta {

using UsageQuestion = decltype(&Containerizer::usage);

// Each container with its id and its containerizer, which is null if there is no container. Calls
// `done` later, with an answer for each.
void describe_containers(Reactor& reactor,
                         const std::vector<std::pair<Containerizer*, std::string>>& containers,
                         UsageQuestion question,
                         std::function<void(HostLauncher::RunningContainers)> done);

}  // namespace meseta
