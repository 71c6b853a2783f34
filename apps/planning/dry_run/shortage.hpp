// A shortage is what keeps a service of a ClusterCopy from being complete.
#pragma once

#include <string>

#include "planning/dry_run/cluster_copy.hpp"

namespace meseta::planning {

[[nodiscard]] std::uint32_t healthy_instances(const services::Service& service);
// Returns true if the limit of its team keeps an instance from starting. No preemption helps then.
[[nodiscard]] bool is_at_team_limit(const ClusterCopy& copy, const services::Service& service);
// `lacks cpus:2;mem:32 for 1 instance; no room: ...`
[[nodiscard]] std::string shortage_of(const ClusterCopy& copy, const services::Service& service);

}  // namespace meseta::planning
