// AgentPools divides the agents of a cluster into pools, such that tasks in different pools cannot
// affect each other.
//
// Two agents are in the same pool if some task can run on both, or if a placement rule of a task on
// one agent counts tasks on the other agent. So a pool that keeps all its agents has the same
// capacity as before, even after the loss of a failure domain.
#pragma once

#include <cstdint>
#include <vector>

#include "planning/search/eligible_agents.hpp"

namespace meseta::planning {

struct AgentPools {
  // Computes the pools. All running tasks must still be on their agents in `cluster`.
  AgentPools(const Arrangement& cluster, const EligibleAgents& reach);

  // Returns, for each pool, whether it has an agent that is not in `chosen`.
  [[nodiscard]] std::vector<bool> reduced_by(const Selection& chosen) const;

  // For each agent, the id of its pool. A pool's id is the index of one of its agents.
  std::vector<std::uint32_t> of_agent;
};

}  // namespace meseta::planning
