// Single labels are those that differ from agent to agent, such as a host name or a serial number.
// They would give each agent a class of its own.
#pragma once

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// This label of an agent lists the keys whose values are not the real ones, or is `*` for all.
inline constexpr const char* kReplacedLabels = ".replaced";

// Their value becomes `$name`. The rules select the same agents as before.
void unify_single_labels(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
