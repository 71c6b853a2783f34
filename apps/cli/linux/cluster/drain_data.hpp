// This file handles the volumes of services on an agent that is being drained. It covers only the
// services that the user is allowed to see.
#pragma once

#include <string>

#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// Moves the volumes of services from `agent` to other agents, one at a time. Returns the reason why
// a volume could not be moved, or an empty string on success.
[[nodiscard]] Result<std::string> move_data_away(const MasterQuery& master,
                                                 const KnownAgent& agent);
// Returns the id of a persistent volume, of any framework, that is still on the agent, or an empty
// string if there is none. The old copies that moves leave behind are ignored.
[[nodiscard]] Result<std::string> volume_left_on(const MasterQuery& master,
                                                 const KnownAgent& agent);
// Prints a warning for each instance that cannot run while `agent` is drained, because its volume
// is on that agent.
void warn_of_stranded_instances(const MasterQuery& master, const KnownAgent& agent);

}  // namespace meseta::cli
