// Finds the numbers of a container's user in its files, before the container is started.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::docker {

// `user`: `USER` or `USER:GROUP`, each a name or a number; empty: root. Further groups are left
// out.
[[nodiscard]] Result<init::Ids> find_user(const std::string& user, const std::string& container,
                                          DockerEngine& engine);

}  // namespace meseta::docker
