// The network wait holds back the program of a container until the agent has connected it.
//
// The engine makes the network namespace only when it starts the container. So this program is
// mounted there, and is put before the entry point. Then no second container has to hold the
// namespace.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// The first argument of this program in the container. The real command follows.
inline constexpr const char* kAwaitNetwork = "--await-network";

// The request for such a container. If the engine lacks the image, it has no command yet, and the
// engine will ask for the image.
[[nodiscard]] Result<std::string> with_network_wait(const std::string& request,
                                                    DockerEngine& engine);

// Returns only if the command cannot be run, with the status of a shell.
[[nodiscard]] int await_network(char** command);

}  // namespace meseta::docker
