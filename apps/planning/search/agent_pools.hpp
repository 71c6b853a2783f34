// AgentPools divides a cluster into the parts whose tasks cannot affect each other.
//
// Two agents are in one pool if a task can run on both, or if a rule of a task on one counts tasks
// on the other. So a pool from which no agent goes has the same room as before, also after a loss.
#pragma once

#include <cstdint>
#include <vector>

#include "planning/search/reach.hpp"

namespace meseta::planning {

struct AgentPools {
  // All tasks must be on their agents.
  AgentPools(const Arrangement& cluster, const Reach& reach);

  // Returns, by pool, whether it has an agent that `chosen` lacks.
  [[nodiscard]] std::vector<bool> reduced_by(const Selection& chosen) const;

  std::vector<std::uint32_t> of_agent;  // A pool has the number of one of its agents.
};

}  // namespace meseta::planning
