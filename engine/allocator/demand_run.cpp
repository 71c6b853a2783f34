// Makes grants to the clients that have a demand. An allocation run does this before it makes other
// offers.
//
// Among the clients with a demand, the client that is first in the fair order chooses an agent. If
// a client without a demand is even earlier in the order and can take that agent, it gets the agent
// instead, and the client with the demand chooses again. So each grant goes to the first of all
// clients that want the agent, as in the rest of the run.
//
// Within a role, priorities take precedence over the fair order. If preemption is enabled, they
// also take precedence between roles, because resources that a lower priority got would only be
// preempted again. Quota guarantees take precedence over both.
#include <algorithm>
#include <utility>

#include "engine/allocator/demand_search.hpp"
#include "engine/allocator/state.hpp"
#include "engine/base/try.hpp"

namespace meseta {

Result<void> Allocator::set_demand(FrameworkId framework, const RoleDemand& demand,
                                   TextMatchers& matchers) {
  State& state = *state_;
  const ClientSlot client = state.client_slot(framework, demand.role);
  CHECK(state.clients[client].subscribed);
  TRY(state.demands.of(client).set(demand, matchers));
  // New shapes start with the priority 0. In most clusters nothing sets another priority, so
  // ranking the shapes can be skipped.
  const ClientEntry& record = state.clients[client];
  bool ranked = !state.demands.ranked.empty() || state.quotas.covered(record.quota) ||
                state.frameworks[record.framework].priority.has_value();
  for (const CountedShape& one : demand.shapes) ranked = ranked || one.shape->priority.has_value();
  if (ranked) state.rank_shapes(client);
  const bool had = state.demands.clients.test(client);
  demand.shapes.empty() ? state.demands.clients.clear(client) : state.demands.clients.set(client);
  if (!had && demand.shapes.empty()) return {};
  state.turns.drop_client(client);
  const bool fresh = state.refresh_client(client);
  if (!state.active_clients.test(client)) return {};
  fresh || demand.shapes.empty() ? state.wake(client) : state.demands.due.set(client);
  return {};
}

void Allocator::settle(FrameworkId framework, const Text& role, const SettledCopies& copies) {
  State& state = *state_;
  const ClientSlot client = state.client_slot(framework, role);
  ClientDemand& demand = state.demands.of(client);
  demand.settle(copies);
  if (state.refresh_client(client)) return state.wake(client);
  if (state.demands.hungry.test(client) && demand.next() != nullptr) state.demands.due.set(client);
}

// Clears the stuck mark of each shape that a change may have helped, so that this run searches an
// agent for the shape again. Agents that wait for a later run count as changed, too. Otherwise a
// client with a new demand could take these agents before the clients that are ahead of it.
void Allocator::State::loosen_shapes() {
  const std::vector<AgentSlot>& changed = demands.changed.all();
  const bool any_due = !notes.visiting.empty() || candidates.any_later();
  if (!any_due && changed.empty()) return;
  demands.hungry.for_each([&](ClientSlot client) {
    ClientDemand& demand = demands.of(client);
    DemandSearch search(*this, client);
    for (ShapeEntry& shape : demand.shapes()) {
      if (shape.stuck == ShapeEntry::Stuck::No || shape.wanted() == 0) continue;
      const auto has_room = [&](AgentSlot agent) { return search.has_room(agent, shape); };
      const bool helped = shape.stuck == ShapeEntry::Stuck::HeldBack
                              ? any_due
                              : std::any_of(changed.begin(), changed.end(), has_room);
      if (!helped) continue;
      demand.loosen(shape);
      demands.due.set(client);
    }
  });
  demands.changed.clear();
}

// Serves the client's next shape: makes at most one grant, or marks the shape as stuck if no agent
// is found. `owed` is true if the client was chosen because it has an unsatisfied quota guarantee.
void Allocator::State::serve(ClientSlot client, bool owed, std::vector<Grant>& grants) {
  ClientDemand& demand = demands.of(client);
  ShapeEntry* const shape = demand.next();
  if (shape == nullptr) return demands.due.clear(client);
  auto offer = DemandSearch(*this, client).next(*shape);
  if (!offer) return;
  const AgentSlot slot = offer->agent;
  if (owed && offer->resources.ordinary().min(quotas.unsatisfied(clients[client].quota)).empty()) {
    shape->agents.clear();
    return notes.owed_demands.clear(client);
  }
  if (!open_clients.empty()) {
    notes.role_offers.clear();
    const Bits& all = eligible(slot);
    Bits equals;
    if (options.preemption) {
      all.for_each([&](ClientSlot other) {
        const Client& record = clients[other];
        const Priority priority =
            quotas.priorities(record.role).effective({}, frameworks[record.framework].priority);
        if (priority >= shape->priority || notes.unsatisfied.test(other)) equals.set(other);
      });
    }
    const Bits& takers = options.preemption ? equals : all;
    if (!takers.empty() && grant_part(slot, takers, {client, owed}, grants)) {
      // Another client got the agent or a part of it. A copy may still fit into the rest, so the
      // agent stays on the shape's list.
      if (demand.placement() == PreferredPlacement::Spread) shape->agents.push_back(slot);
      return finish(slot);
    }
  }
  agents[slot].free -= offer->resources;
  if (offer->capped) turns.add(client, slot, agents[slot].free);
  grant(client, slot, std::move(offer->resources), grants);
  grants.back().shape = shape->shape->name;
  grants.back().copies = offer->copies;
  grants.back().priority = shape->shape->priority.value_or(kNoPriority);
  demands.turn += offer->copies;
  demand.offer(*shape, offer->copies);
  if (demand.due(*shape) == 0) shape->agents.clear();
  refresh_client(client);
  finish(slot);
}

void Allocator::State::rank_shapes(ClientSlot client) {
  const Client& record = clients[client];
  const RolePriorities role =
      quotas.covered(record.quota) ? quotas.priorities(record.role) : RolePriorities{};
  const bool any = demands.of(client).rank(role, frameworks[record.framework].priority);
  any ? demands.ranked.set(client) : demands.ranked.clear(client);
}

// Returns the client to serve next. This is `first`, unless a client in `among` has a next shape
// with a higher priority. In that case it is the first of the clients with the highest priority.
// Without preemption, only clients in the same role as `first` are considered.
ClientSlot Allocator::State::most_urgent(ClientSlot first, const Bits& among) {
  const ShapeEntry* const own = demands.of(first).next();
  if (own == nullptr) return first;
  Priority highest = own->priority + 1;
  Bits urgent;
  among.for_each([&](ClientSlot client) {
    if (!options.preemption && clients[client].quota != clients[first].quota) return;
    const ShapeEntry* const shape = demands.of(client).next();
    if (shape == nullptr || shape->priority < highest) return;
    if (std::exchange(highest, shape->priority) < shape->priority) urgent.clear();
    urgent.set(client);
  });
  return urgent.empty() ? first : order->first_of(urgent);
}

void Allocator::State::serve_demands(std::vector<Grant>& grants) {
  notes.owed_demands = notes.unsatisfied;
  while (!demands.due.empty()) {
    order->refresh();
    notes.owed_demands &= demands.due;
    const bool owed = !notes.owed_demands.empty();
    const Bits& among = owed ? notes.owed_demands : demands.due;
    const ClientSlot first = order->first_of(among);
    serve(demands.ranked.empty() ? first : most_urgent(first, among), owed, grants);
  }
  // The set is already empty. clear() resets the range of words that later operations on the set
  // must read.
  demands.due.clear();
  notes.ranked.clear();
  notes.granted.clear();
}

}  // namespace meseta
