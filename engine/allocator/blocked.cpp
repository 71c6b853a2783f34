// Finds the blocked clients, which are the clients that cannot be offered anything. The resources
// of a blocked client do not count for the shares of its roles. See ClientOrder::set_blocked().
//
// For each active client that is not blocked, the allocator remembers a witness: an agent that the
// client would be offered if the client were first in the order. As long as this is still true of
// the witness, no search is needed. A blocked client is checked again only against the agents that
// the current run examines, because only these agents have changed. Agents that wait for a later
// run are ignored until that run. A client with a demand is blocked if none of its shapes fits on
// any agent.
#include <algorithm>

#include "engine/allocator/demand_search.hpp"
#include "engine/allocator/state.hpp"

namespace meseta {

bool Allocator::State::could_have(ClientSlot client, AgentSlot slot) {
  if (!candidates.settled(slot) || exclusions.excluded(slot).test(client)) return false;
  notes.role_offers.clear();
  const Resources& all =
      agents[slot].mixed ? role_offer(agents[slot], client).resources : agents[slot].free;
  return large_enough(counting(slot, all), client) && !filters.refuses(client, slot, all) &&
         offer(slot, client).has_value();
}

bool Allocator::State::find_witness(ClientSlot client) {
  if (notes.witnesses.size() <= client) notes.witnesses.resize(client + 1, kNoSlot);
  AgentSlot& witness = notes.witnesses[client];
  if (order->blocked(client)) {
    const auto found = std::find_if(notes.visiting.begin(), notes.visiting.end(),
                                    [&](AgentSlot agent) { return could_have(client, agent); });
    if (found == notes.visiting.end()) return false;
    witness = *found;
    return true;
  }
  if (witness != kNoSlot && could_have(client, witness)) return true;
  witness = candidates.first_idle([&](AgentSlot agent) { return could_have(client, agent); });
  return witness != kNoSlot;
}

void Allocator::State::find_blocked() {
  if (notes.blocked.empty() && !order->contested()) return;
  Bits were = notes.blocked;
  notes.blocked.clear();
  if (order->contested()) {
    active_clients.for_each([&](ClientSlot client) {
      const bool demanding = demands.clients.test(client);
      const bool can =
          demanding ? DemandSearch(*this, client).fits_somewhere() : find_witness(client);
      if (!can) notes.blocked.set(client);
    });
  }
  were.for_each([&](ClientSlot client) {
    if (!notes.blocked.test(client)) volumes.set_blocked(client, false);
  });
  notes.blocked.for_each([&](ClientSlot client) { volumes.set_blocked(client, true); });
}

}  // namespace meseta
