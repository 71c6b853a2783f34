// These functions derive placement rules for tasks from what a master's state shows: offer
// constraints, fixed ports and persistent volumes.
#pragma once

#include <string>

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// Gives `task` rules for the host ports below 31000 that it holds. `ports` are the task's port
// ranges, such as `[80-80]`.
void add_fixed_ports(const std::string& ports, const SnapshotFramework& framework,
                     SnapshotTask& task, ClusterSnapshot& into);

// Binds each task with a persistent volume to its agent, and records losses for what the rules
// cannot express. The agent of every running task must be in the snapshot.
void resolve_master_rules(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
