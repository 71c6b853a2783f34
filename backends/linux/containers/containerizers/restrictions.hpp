// Restrictions are settings that a task chooses with the labels of api/container_labels.hpp, such
// as dropped capabilities, sysctls and read-only devices. This file applies them to containers that
// are not run by Docker. They need no isolator.
#pragma once

#include <cstdint>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/config.hpp"

namespace meseta {

// Returns true if the container asks for a restriction, such as dropped capabilities, a stop signal
// or a sysctl.
[[nodiscard]] bool has_restrictions(const api::Container& wants);

// Adds the container's restrictions to `plan`, which the isolators must have completed. `added` has
// one bit for each extra capability of the task. Returns an error for a sysctl if the container
// does not have its own namespace for that sysctl.
[[nodiscard]] Result<void> plan_restrictions(const ContainerConfig& container, std::uint64_t added,
                                             const Cgroups& cgroups, ContainerPlan& plan);

}  // namespace meseta
