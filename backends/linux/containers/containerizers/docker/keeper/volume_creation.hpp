// create_volumes() creates the volumes that have driver options before their container is created,
// because Podman ignores such options in the container's request.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// Creates the named volumes with driver options that `request`, the body for POST
// /containers/create, mounts. Existing volumes are left unchanged.
[[nodiscard]] Result<void> create_volumes(const std::string& request, DockerEngine& engine);

}  // namespace meseta::docker
