// pack_tightly() places tasks on agents that have hardly more room than all of them need.
//
// The first agent with room, which place() takes, often ends with CPUs but no memory, or the other
// way round. So a task goes to the agent, of a sample, whose free resources stay the most even.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "planning/moves/moves.hpp"
#include "planning/search/reach.hpp"

namespace meseta::planning {

// Up to so many tasks are also placed in other ways if some find no place.
inline constexpr std::size_t kRepackedTasksMax = 100;

// What an agent should keep free for later tasks that have few agents to choose from.
struct Headroom {
  double cpus = 0;  // Both in thousandths.
  double mem = 0;
};

// Evicts the tasks that have not moved yet, before the move `next`. False if a budget holds one.
bool evict_within_budgets(Arrangement& cluster, std::span<Move> moves, std::size_t next);

// The tasks have no agent, or are all that must leave one cordoned agent. `headrooms` are by agent.
Moves pack_tightly(Arrangement& cluster, const Reach& reach, std::span<const std::uint32_t> tasks,
                   std::span<const Headroom> headrooms = {});

}  // namespace meseta::planning
