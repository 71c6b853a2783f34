// Spare agents are the agents of a ClusterCopy on which one more instance of a service could start.
#pragma once

#include <cstddef>
#include <set>

#include "planning/dry_run/cluster_copy.hpp"

namespace meseta::planning {

// Returns true if at least `count` agents outside `lost` could each start one instance of the
// service at the same time. The test is conservative: an agent is not counted if it is uncertain
// whether it could.
[[nodiscard]] bool has_spare_agents(const ClusterCopy& copy, const services::Service& service,
                                    const std::set<AgentId>& lost, std::size_t count);

}  // namespace meseta::planning
