// This file checks the name of a new volume against the data on the agents' disks. Only the agents
// know about missing volumes and about data that belong to no volume.
#pragma once

#include <vector>

#include "cli/linux/cluster/agent_resources.hpp"

namespace meseta::cli {

// Fails if the role and name of the new volume `wanted` conflict with what an agent reports: a
// volume that is registered but missing from the disk, or data without a registered volume on an
// agent other than the chosen one. Prints a warning for each agent that does not answer.
[[nodiscard]] Result<void> check_name_on_disks(MasterQuery& master,
                                               const std::vector<KnownAgent>& agents,
                                               const KnownVolume& wanted);

}  // namespace meseta::cli
