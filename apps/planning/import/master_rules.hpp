// The rules of a master's tasks are what its state shows of where they can run: offer constraints,
// fixed ports and persistent volumes.
#pragma once

#include <string>

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// `ports` are those of the task, as in `[80-80]`.
void add_fixed_ports(const std::string& ports, const SeenFramework& framework, SeenTask& task,
                     ClusterSnapshot& into);

// When each running task is on one of the agents: binds tasks to their volumes, and notes what the
// rules lack.
void settle_master_rules(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
