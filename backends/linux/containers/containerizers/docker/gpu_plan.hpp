// plan_gpus() plans the cards of a Docker container, on an agent that isolates GPUs.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta::docker {

// Refused: a parameter would give the container cards that it was not allocated.
[[nodiscard]] Result<void> plan_gpus(const Gpus& gpus, const ContainerConfig& container,
                                     ContainerPlan& plan);

}  // namespace meseta::docker
