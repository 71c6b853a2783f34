// Finds when an allocation run will examine an agent, and which client would get the agent first in
// that run.
#include <algorithm>
#include <utility>

#include "engine/allocator/inquiry.hpp"

namespace meseta {

// Returns the time of the next allocation run that examines the agent, or no value if none is
// scheduled. Expired filters are treated as if they had already been removed.
std::optional<Time> Allocator::Inquiry::due(AgentSlot slot) const {
  if (!state_.candidates.idle(slot)) return std::nullopt;
  std::optional<Time> due = state_.candidates.due(slot, now_);
  if (!has_expired_filters_) return due;
  state_.filters.for_each(slot, [&](ClientSlot, const Resources&, Time end) {
    if (end >= now_) return;
    const Time then = std::max(now_, state_.candidates.grid_after(end));
    due = std::min(due.value_or(then), then);
  });
  return due;
}

// Returns the time of the first allocation run that could make the offer if nothing else changes.
// `found` is the current obstacle. Returns no value if an obstacle does not end by itself, or if no
// run is scheduled. After an obstacle ends, the agent is examined at the next multiple of the
// allocation interval, or earlier if a batched run is due.
std::optional<Time> Allocator::Inquiry::available_at(Request ask, AgentSlot slot,
                                                     ObstacleDetails found) {
  const std::optional<Time> look_at = state_.demands.due.test(ask.client) ? now_ : due(slot);
  std::optional<Time> then = look_at;
  while (found.kind == OfferObstacle::Refused || found.kind == OfferObstacle::RecentlyOffered) {
    then = state_.candidates.grid_after(*found.when);
    if (look_at && *found.when < *look_at) then = std::min(*then, *look_at);
    ask.at = *then;
    found = inspect(ask, slot).wait_reason;
  }
  if (found.kind != OfferObstacle::None) return std::nullopt;
  return then;
}

// Returns what State::could_have() would return in an allocation run at the present time.
bool Allocator::Inquiry::could_have(ClientSlot client, AgentSlot slot) {
  return state_.candidates.idle(slot) && due(slot).value_or(now_) <= now_ &&
         inspect({client, now_, {}, false}, slot).wait_reason.kind == OfferObstacle::None;
}

// Returns true if the client cannot be offered anything. If the client was blocked at the last
// check, only the agents that have changed since then are checked.
bool Allocator::Inquiry::blocked(ClientSlot client) {
  if (state_.demands.clients.test(client)) {
    return state_.candidates.first_idle([&](AgentSlot slot) {
      return inspect({client, now_, {}, false}, slot).wait_reason.kind == OfferObstacle::None;
    }) == kNoSlot;
  }
  const bool was = state_.order->blocked(client);
  const std::vector<AgentSlot>& witnesses = state_.notes.witnesses;
  if (!was && client < witnesses.size() && witnesses[client] != kNoSlot &&
      could_have(client, witnesses[client])) {
    return false;
  }
  return state_.candidates.first_idle([&](AgentSlot slot) {
    return (!was || due(slot) == now_) && could_have(client, slot);
  }) == kNoSlot;
}

void Allocator::Inquiry::prepare_order() {
  if (std::exchange(ordered_, true)) return;
  ClientOrder& order = *state_.order;
  state_.known_clients.for_each([&](ClientSlot client) {
    const bool now = order.contested() && state_.active_clients.test(client) && blocked(client);
    if (now != order.blocked(client)) changed_.push_back(client);
    if (!state_.active_clients.test(client)) return;
    if (!state_.quotas.unsatisfied(state_.clients[client].quota).empty()) owed_.set(client);
  });
  toggle_blocked();
  order.refresh();
}

// Inverts the blocked flag of each client in `changed_`. In the fair order, the resources of a
// blocked client do not count toward the share of its role. The change must go through
// SharedVolumes, because a role counts a shared volume once as long as any unblocked client holds
// it.
void Allocator::Inquiry::toggle_blocked() {
  for (const ClientSlot client : changed_) {
    state_.volumes.set_blocked(client, !state_.order->blocked(client));
  }
}

Allocator::Inquiry::~Inquiry() { toggle_blocked(); }

// Returns the client that an allocation run would offer the agent to first, or kNoSlot if there is
// none. Clients for which the offer helps to satisfy a quota guarantee come first.
ClientSlot Allocator::Inquiry::first_client(AgentSlot slot) {
  prepare_order();
  // eligible() uses the cached set of refusing clients, which is only correct if no filter in the
  // table has expired.
  state_.notes.role_offers.clear();
  Bits takers = has_expired_filters_ ? state_.active_clients : state_.eligible(slot);
  takers |= state_.demands.hungry;
  Bits owed = takers;
  owed &= owed_;
  const ClientSlot client = state_.order->first_where(owed, [&](ClientSlot c) {
    const Finding found = inspect({c, now_}, slot);
    if (found.wait_reason.kind != OfferObstacle::None) return false;
    const Quantities wanted = state_.quotas.unsatisfied(state_.clients[c].quota);
    return !found.offer.ordinary().min(wanted).empty();
  });
  if (client != kNoSlot) return client;
  return state_.order->first_where(takers, [&](ClientSlot c) {
    return inspect({c, now_}, slot).wait_reason.kind == OfferObstacle::None;
  });
}

// Returns the client that actually gets the agent when `first` is first in the fair order. A client
// whose demand has a higher priority can take precedence. See demand_run.cpp.
ClientSlot Allocator::Inquiry::most_urgent(ClientSlot first, AgentSlot slot) {
  CHECK(first != kNoSlot);
  const ClientEntry& client = state_.clients[first];
  const bool any_role = state_.options.preemption;
  const bool demands = state_.demands.hungry.test(first);
  if (demands ? state_.demands.ranked.empty() : !any_role || owed_.test(first)) return first;
  const Priority own = demands ? inspect({first, now_}, slot).priority
                               : state_.quotas.priorities(client.role)
                                     .effective({}, state_.frameworks[client.framework].priority);
  const ClientSlot higher = state_.order->first_where(state_.demands.hungry, [&](ClientSlot c) {
    if (!any_role && state_.clients[c].quota != client.quota) return false;
    if (owed_.test(first) && !owed_.test(c)) return false;
    const Finding found = inspect({c, now_}, slot);
    return found.wait_reason.kind == OfferObstacle::None && found.priority > own;
  });
  return higher == kNoSlot ? first : most_urgent(higher, slot);
}

bool Allocator::Inquiry::has_competitor(ClientSlot client, AgentSlot slot) {
  return state_.active_clients
      .first_where([&](ClientSlot other) {
        return other != client &&
               inspect({other, now_}, slot).wait_reason.kind == OfferObstacle::None;
      })
      .has_value();
}

}  // namespace meseta
