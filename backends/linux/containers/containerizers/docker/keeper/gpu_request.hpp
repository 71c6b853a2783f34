// with_gpus() adds a container's cards to the request for it, in the best way that the engine has:
//
//   1. by their names, if the engine reads their CDI files itself;
//   2. as devices, mounts, variables and groups, if they need nothing else;
//   3. as by `docker run --gpus`, if they are NVIDIA's.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

[[nodiscard]] Result<std::string> with_gpus(const std::string& request, const ContainerPlan& plan,
                                            DockerEngine& engine);

}  // namespace meseta::docker
