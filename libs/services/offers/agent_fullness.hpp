// The fullness of an agent is how much data and load it has, compared with the other agents that
// could take a new volume. The emptiest agent gets the volume.
//
// It is the sum of two shares. One is the disk that is taken on the agent, as a share of the most
// that any of the agents would have with the new volume. This share does not depend on the size of
// the disk, so the machine with the largest disk does not get every database. The other is the
// share of the agent's processors or memory that is taken, whichever is higher.
//
// All that is not offered counts as taken. So the volumes and tasks of all namespaces and of other
// frameworks count, although a scheduler is not told of them.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/resources/quantities.hpp"

namespace meseta::services {

// The unreserved resources of an agent.
struct AgentCapacity {
  Quantities total;  // Empty: it is unknown, and counts as the most that any of the agents offers.
  Quantities offered;
};

// Returns the fullness of each agent, in millionths. `megabytes` is the size of the new volume.
[[nodiscard]] std::vector<std::uint32_t> fullness_of(const std::vector<AgentCapacity>& agents,
                                                     std::uint32_t megabytes);

}  // namespace meseta::services
