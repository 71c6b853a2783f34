// The network wait delays a Docker container's program until the agent has connected the container
// to the network.
//
// The Docker engine creates the network namespace only when it starts the container. So
// meseta-docker is mounted into the container and runs before the entrypoint, where it waits for
// the network. This avoids a second container that only holds the namespace.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// The first argument of meseta-docker when it waits for the network inside a container. The
// container's real command follows.
inline constexpr const char* kAwaitNetwork = "--await-network";

// Returns `request` changed so that the container waits for its network before it runs its command.
// If the Docker engine lacks the image, the image's command cannot be filled in yet, and creating
// the container will report the missing image.
[[nodiscard]] Result<std::string> with_network_wait(const std::string& request,
                                                    DockerEngine& engine);

// Waits until the container has a default route, and then executes `command`. Returns only if the
// command cannot be executed, with the exit code that a shell would use.
[[nodiscard]] int await_network(char** command);

}  // namespace meseta::docker
