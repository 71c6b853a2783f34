// Volumes with options are created before their container, in whose request Podman ignores them.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// `request`: the body of POST /containers/create. Volumes that exist stay as they are.
[[nodiscard]] Result<void> create_volumes(const std::string& request, DockerEngine& engine);

}  // namespace meseta::docker
