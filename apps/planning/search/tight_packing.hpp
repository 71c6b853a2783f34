// pack_tightly() places tasks on agents that together have barely more capacity than the tasks
// need.
//
// place() takes the first agent that has enough free capacity. That often leaves an agent with free
// CPUs but no free memory, or the reverse. pack_tightly() instead examines a sample of agents, and
// chooses the agent whose free CPUs and memory stay best balanced.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "planning/moves/moves.hpp"
#include "planning/search/eligible_agents.hpp"

namespace meseta::planning {

// If the first packing fails and there are at most this many tasks, other packing methods are tried
// too.
inline constexpr std::size_t kRepackedTasksMax = 100;

// The resources that an agent should keep free for later tasks that have few agents to choose from.
struct Headroom {
  double cpus = 0;  // Both `cpus` and `mem` are in thousandths.
  double mem = 0;
};

// Evicts the tasks in `moves` that are still on their old agent, as far as disruption budgets
// allow. `next` is the index of the next move, and is stored in Move::evicted_before. Returns false
// if a budget prevents an eviction.
bool evict_within_budgets(Arrangement& cluster, std::span<Move> moves, std::size_t next);

// Places the tasks and returns their moves. Either none of the tasks has an agent, or they are all
// the tasks that must leave one cordoned agent. `headrooms` is empty or has one entry for each
// agent.
Moves pack_tightly(Arrangement& cluster, const EligibleAgents& reach,
                   std::span<const std::uint32_t> tasks, std::span<const Headroom> headrooms = {});

}  // namespace meseta::planning
