#include "engine/master/oversubscription.hpp"

#include <vector>

#include "engine/master/offers.hpp"
#include "engine/resources/bare.hpp"

namespace meseta::master {

namespace {

// Returns true if an agent's total may change from `held` to `total`. The non-revocable resources
// may differ only in reservations and volumes, because operations may still be in flight.
bool may_change_total(const State& m, const Resources& held, const Resources& total) {
  if (!validate(total) || as_given(total.non_revocable()) != as_given(held.non_revocable())) {
    return false;
  }
  Resources more = total;
  more.subtract_saturating(held);
  return m.allocator->admits(more);
}

void rescind_revocable(State& m, Slot agent, const Turn& turn) {
  std::vector<OfferTable::Number> offers;
  for_each<&OfferRecord::of_agent>(m.offers, m.agents[agent].offers, [&](OfferTable::Number offer) {
    if (!m.offers[offer].resources.revocable().empty()) offers.push_back(offer);
  });
  rescind_offers(m, offers, turn);
}

}  // namespace

void on(State& m, const AgentTotal& message, Slot slot, const Turn& turn) {
  const AgentRecord& agent = m.agents[slot];
  // Ignore the message, because the agent's RegisterAgent message will contain its total.
  if (agent.state != AgentState::Registered) {
    ++m.stats.ignored;
    return;
  }
  const Resources& held = m.allocator->total(agent.id);
  if (!may_change_total(m, held, message.total)) {
    ++m.stats.refusals;
    return;
  }
  if (message.total.revocable() == held.revocable()) return;
  rescind_revocable(m, slot, turn);
  const Resources total = held.non_revocable() + message.total.revocable();
  m.allocator->update_agent(agent.id, total, turn.now);
}

}  // namespace meseta::master
