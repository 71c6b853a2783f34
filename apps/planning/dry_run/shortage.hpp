// These functions explain why a service in a ClusterCopy does not get all of its instances.
#pragma once

#include <string>

#include "planning/dry_run/cluster_copy.hpp"

namespace meseta::planning {

[[nodiscard]] std::uint32_t healthy_instances(const services::Service& service);
// Returns true if the limit of the service's team prevents an instance from starting. Preemption
// cannot help in that case.
[[nodiscard]] bool is_at_team_limit(const ClusterCopy& copy, const services::Service& service);
// Returns a text that says why the service is incomplete, such as `lacks cpus:2;mem:32 for 1
// instance; no room: ...`.
[[nodiscard]] std::string shortage_of(const ClusterCopy& copy, const services::Service& service);

}  // namespace meseta::planning
