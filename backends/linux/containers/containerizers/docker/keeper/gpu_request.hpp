// with_gpus() adds a container's GPU cards to the request that creates the container. It uses the
// first of these methods that works with the Docker engine:
//
//   1. It passes the CDI names of the cards, if the engine reads their CDI files itself.
//   2. It passes devices, mounts, variables and groups, if the cards need nothing else.
//   3. It requests the cards as `docker run --gpus` does, if they are NVIDIA cards.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

[[nodiscard]] Result<std::string> with_gpus(const std::string& request, const ContainerPlan& plan,
                                            DockerEngine& engine);

}  // namespace meseta::docker
