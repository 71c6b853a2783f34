// Volumes that are not offered are those of which only their agents know.
#pragma once

#include <vector>

#include "cli/linux/cluster/agent_resources.hpp"

namespace meseta::cli {

// Refuses a new volume if one of the agents has a missing volume of its name, or another agent than
// its own has unknown data of that name. Warns of agents that do not answer.
[[nodiscard]] Result<void> check_name_on_disks(MasterQuery& master,
                                               const std::vector<KnownAgent>& agents,
                                               const KnownVolume& wanted);

}  // namespace meseta::cli
