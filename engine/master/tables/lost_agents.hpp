// LostAgents is the queue of agents that will be marked unreachable.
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

  std::optional<RateLimiter> limiter;   // If absent, there is no delay between two agents.
  std::map<std::uint32_t, Lost> queue;  // By AgentRecord::lost.
  std::uint32_t numbers = 0;            // The last number used in the queue.

  struct Suspect {
    Time since;
    Time until;  // Then it enters the queue, even if most agents are lost.
  };
  using Doubt [[deprecated("use Suspect")]] = Suspect;
  std::map<AgentId, Suspect> doubts;  // Only with MasterOptions::handover_grace.
  std::uint32_t reached = 0;  // The registered agents that are neither suspect nor in the queue.
};

}  // namespace meseta
