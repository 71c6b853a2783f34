// The rules of a master's tasks are what its state shows of where they can run: offer constraints,
// fixed ports and persistent volumes.
#pragma once

#include <string>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// The groups of the framework's offer constraints for this role.
[[nodiscard]] std::vector<placement::Selector> seen_offer_constraints(Json framework,
                                                                      const std::string& role);

// `ports` are those of the task, as in `[80-80]`.
void add_fixed_ports(const std::string& ports, const SeenFramework& framework, SeenTask& task,
                     ClusterSnapshot& into);

// When each running task is on one of the agents: binds tasks to their volumes, and notes what the
// rules lack.
void settle_master_rules(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
