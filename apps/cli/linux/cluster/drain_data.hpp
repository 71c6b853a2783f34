// The data of a drain are the volumes of services on its agent, as far as the user may see them.
#pragma once

#include <string>

#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// Moves them to other agents, one after the other. Returns why one could not be moved, or nothing.
[[nodiscard]] Result<std::string> move_data_away(const MasterQuery& master,
                                                 const KnownAgent& agent);
// The id of a persistent volume of any framework on the agent that is no old copy, or nothing.
[[nodiscard]] Result<std::string> volume_left_on(const MasterQuery& master,
                                                 const KnownAgent& agent);
// Warns of each instance that cannot run while the agent is drained.
void name_instances_that_stay_down(const MasterQuery& master, const KnownAgent& agent);

}  // namespace meseta::cli
