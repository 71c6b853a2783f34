// Restrictions are what the labels of api/container_labels.hpp take from a container that no Docker
// engine runs, or set in its namespaces. They need no isolator.
#pragma once

#include <cstdint>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/config.hpp"

namespace meseta {

// Returns true if the container has one of these labels.
[[nodiscard]] bool has_restrictions(const api::Container& wants);

// Adds the restrictions to a plan that the isolators have completed. `added` has a bit for each
// capability that the task adds. It refuses a sysctl whose namespace the container shares.
[[nodiscard]] Result<void> plan_restrictions(const ContainerConfig& container, std::uint64_t added,
                                             const Cgroups& cgroups, ContainerPlan& plan);

}  // namespace meseta
