// Spare agents are the agents of a ClusterCopy on which one more instance of a service could start.
#pragma once

#include <cstddef>
#include <set>

#include "planning/dry_run/cluster_copy.hpp"

namespace meseta::planning {

// Returns true if at least `count` agents that are not `lost` could each take an instance at the
// same time. In doubt it does not count an agent.
[[nodiscard]] bool has_spare_agents(const ClusterCopy& copy, const services::Service& service,
                                    const std::set<AgentId>& lost, std::size_t count);

}  // namespace meseta::planning
