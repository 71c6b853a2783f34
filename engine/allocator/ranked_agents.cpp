// Asks a module's policy for the ranks of agents, and sorts agents by rank for offers to clients
// without a demand.
#include <algorithm>
#include <utility>
#include <vector>

#include "engine/allocator/state.hpp"

namespace meseta {

Rank Allocator::State::rank_of(AgentSlot slot, const Resources& free, const PolicyTask* task) {
  const Quantities total = agents[slot].total.scalars();
  return policy.rank_agent({exclusions.facts(slot), total}, free, task);
}

void Allocator::State::sort_by_rank(std::vector<AgentSlot>& slots) {
  std::vector<std::pair<Rank, AgentSlot>> ranked;
  ranked.reserve(slots.size());
  for (const AgentSlot slot : slots)
    ranked.emplace_back(rank_of(slot, agents[slot].free, nullptr), slot);
  // The policy failed in the loop above, so keep the default order.
  if (!policy.decisions().rank_agent) return;
  std::stable_sort(ranked.begin(), ranked.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  for (std::size_t i = 0; i < slots.size(); ++i) slots[i] = ranked[i].second;
}

}  // namespace meseta
