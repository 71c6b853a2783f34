// Single labels are labels whose value differs from agent to agent, such as a host name or a serial
// number. Left unchanged, they would put each agent into its own class.
#pragma once

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

// An agent label that lists the keys of the labels whose values have been replaced. The value `*`
// means all labels.
inline constexpr const char* kReplacedLabels = ".replaced";

// Replaces the value of each single label with `$name`, which stands for the agent's name. The
// rules still select the same agents as before.
void unify_single_labels(ClusterSnapshot& snapshot);

}  // namespace meseta::planning
