// plan_gpus() plans the GPU cards of a Docker container, on an agent that isolates GPUs.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta::docker {

// Adds the container's GPU cards to `plan`. Returns an error if a Docker parameter would give the
// container cards that were not allocated to it.
[[nodiscard]] Result<void> plan_gpus(const Gpus& gpus, const ContainerConfig& container,
                                     ContainerPlan& plan);

}  // namespace meseta::docker
