// Handles agents with shared volumes. A shared volume stays in the agent's `free` resources even
// while it is in use. The only exception is during an allocation run: an offered volume is taken
// out of `free` until the run has finished with the agent.
#include <utility>

#include "engine/allocator/state.hpp"

namespace meseta {

// Puts the shared volumes that this run has offered back into the agent's free resources, so that a
// later run can offer them to other clients.
void Allocator::State::share_again(AgentSlot slot, Time now) {
  agents[slot].free += std::exchange(notes.offered_volumes, Resources{});
  candidates.from(slot, candidates.grid_after(now), now);
}

}  // namespace meseta
