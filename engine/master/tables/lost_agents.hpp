// LostAgents tracks the agents that are suspect, and the queue of agents that are about to be
// marked unreachable.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"
#include "engine/limiter/rate_limiter.hpp"

namespace meseta {

struct LostAgents {
  struct Lost {
    AgentId agent;
    Time since;
  };

  // Limits the rate at which agents are marked unreachable. If it is unset, there is no delay
  // between agents.
  std::optional<RateLimiter> limiter;
  // The lost agents in order of arrival. The key is also stored in AgentRecord::lost.
  std::map<std::uint32_t, Lost> queue;
  std::uint32_t numbers = 0;  // The most recent key that was used in `queue`.

  struct Suspect {
    Time since;
    // The time at which the agent enters the queue even if most other agents are lost too.
    Time until;
  };
  using Doubt [[deprecated("use Suspect")]] = Suspect;
  // The suspect agents, which are not in the queue yet. It is used only if
  // MasterOptions::handover_grace is set.
  std::map<AgentId, Suspect> suspects;
  // The number of registered agents that are neither suspect nor in the queue.
  std::uint32_t reachable_count = 0;
};

}  // namespace meseta
