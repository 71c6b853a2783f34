// These functions fill an empty data folder with the files that the image has at the folder's path,
// as the Docker engine does for its own volumes.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/containerizers/docker/json_object.hpp"

namespace meseta::docker {

// Returns an entry for `HostConfig.Mounts` that mounts the host folder `source` at `target` as an
// anonymous volume.
[[nodiscard]] JsonObject bound_volume(const std::string& source, const std::string& target,
                                      bool read_only = false);
// Lets the Docker engine copy the files at the path `from` in the image of `request` into the empty
// host folder `to`. No container may have access to `to`. The container that `request` describes
// must not exist yet.
[[nodiscard]] Result<void> copy_by_engine(const ContainerPlan& plan, const std::string& request,
                                          const std::string& from, const std::string& to,
                                          DockerEngine& engine);

// Fills the container's empty data folders with the image's files. `request` is the request that
// will create the container, which must not exist yet. No files are copied if the Docker engine
// does not have the image yet.
[[nodiscard]] Result<void> fill_data_folders(const ContainerPlan& plan, const std::string& request,
                                             DockerEngine& engine);

}  // namespace meseta::docker
