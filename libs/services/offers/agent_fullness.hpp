// The fullness of an agent measures how much data and load the agent has, compared with the other
// agents that could take a new volume. The agent with the lowest fullness gets the volume.
//
// Fullness is the sum of two fractions. The first is the disk in use on the agent, divided by the
// most that any of the agents would use after adding the new volume. It does not depend on the size
// of the disk, so the machine with the largest disk does not get every database. The second is the
// fraction of the agent's CPUs or memory that is in use, whichever is higher.
//
// Everything that is not offered counts as in use. So the volumes and tasks of other namespaces and
// frameworks count too, although the scheduler does not know them.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/resources/quantities.hpp"

namespace meseta::services {

// The unreserved resources of an agent.
struct AgentCapacity {
  // The agent's total resources. If empty, the total is unknown and is assumed to be the most that
  // any of the agents offers.
  Quantities total;
  Quantities offered;
};

// Returns the fullness of each agent, in millionths. `megabytes` is the size of the new volume.
[[nodiscard]] std::vector<std::uint32_t> fullness_of(const std::vector<AgentCapacity>& agents,
                                                     std::uint32_t megabytes);

}  // namespace meseta::services
