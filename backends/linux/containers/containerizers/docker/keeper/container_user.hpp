// find_user() looks up the uid and gid of a Docker container's user in the container's files,
// before the container is started.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::docker {

// Returns the uid and gid for `user`, which is `USER` or `USER:GROUP`, each a name or a number. An
// empty `user` means root. Supplementary groups are not looked up.
[[nodiscard]] Result<init::Ids> find_user(const std::string& user, const std::string& container,
                                          DockerEngine& engine);

}  // namespace meseta::docker
