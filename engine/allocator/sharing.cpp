// Agents with shared volumes. These stay free while they are in use, so they are in `free`, except
// during a run from their offer until the agent has been examined.
#include <utility>

#include "engine/allocator/state.hpp"

namespace meseta {

// Volumes that were offered in this run can be offered to other clients in the next one.
void Allocator::State::share_again(AgentSlot slot, Time now) {
  agents[slot].free += std::exchange(notes.offered_volumes, Resources{});
  candidates.from(slot, candidates.grid_after(now), now);
}

}  // namespace meseta
