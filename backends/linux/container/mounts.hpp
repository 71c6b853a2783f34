// Mounts that several isolators add to a plan.
#pragma once

#include "backends/linux/container/config.hpp"
#include "backends/linux/container/plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Does nothing if the plan has a mount for the same target.
void mount_once(ContainerPlan::Mount mount, ContainerPlan& plan);

// Adds the container's volumes: from the host, its sandbox, or its executor's sandbox. Refused:
// other sources, paths with `..`, two volumes at one path, and volumes that hide the
// sandbox.
[[nodiscard]] Result<void> add_volumes(const ContainerConfig& container, ContainerPlan& plan);

}  // namespace meseta
