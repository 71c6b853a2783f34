// Gives an empty data folder the files that the image has at its path, as the engine does for its
// own volumes.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// `request` is that for the container, which must not exist yet. Nothing happens while the engine
// lacks the image.
[[nodiscard]] Result<void> fill_data_folders(const ContainerPlan& plan, const std::string& request,
                                             DockerEngine& engine);

}  // namespace meseta::docker
