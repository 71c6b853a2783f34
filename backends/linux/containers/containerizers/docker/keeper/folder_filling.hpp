// Gives an empty data folder the files that the image has at its path, as the engine does for its
// own volumes.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/containerizers/docker/json_object.hpp"

namespace meseta::docker {

// Returns an entry for HostConfig.Mounts: an anonymous volume that is the folder `source`.
[[nodiscard]] JsonObject bound_volume(const std::string& source, const std::string& target,
                                      bool read_only = false);
// Copies the files that the image of the request has at `from` into the empty folder `to`, which no
// container may see. The container of the request must not exist.
[[nodiscard]] Result<void> copy_by_engine(const ContainerPlan& plan, const std::string& request,
                                          const std::string& from, const std::string& to,
                                          DockerEngine& engine);

// `request` is that for the container, which must not exist yet. Nothing happens while the engine
// lacks the image.
[[nodiscard]] Result<void> fill_data_folders(const ContainerPlan& plan, const std::string& request,
                                             DockerEngine& engine);

}  // namespace meseta::docker
