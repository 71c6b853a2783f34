// Serves the clients with a demand. This is the first part of a run.
//
// The first of them in the order of clients chooses an agent. If a client without a demand comes
// before it and takes that agent, that one is served instead, and the first chooses again. So each
// grant goes to the first of all clients that want the agent, as in the rest of the run.
//
// Priorities come before that order within a role. With preemption they do so among roles, too:
// what a lower priority got would only be taken from it again. Guarantees still come first.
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
  // New shapes have the priority 0, and in most clusters nothing gives them another.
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

// Stuck shapes are searched for again if a change may have helped them. Agents that wait for a
// later run count, too: else a client with a new demand would take them out of turn.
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

// Makes one grant, or finds that a shape is stuck. `owed`: the client was chosen for a guarantee.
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
      // The rest of the agent may still have room.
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

// The turn of a client goes to the first client with the highest priority.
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
  demands.due.clear();  // Forgets its range of words.
  notes.ranked.clear();
  notes.granted.clear();
}

}  // namespace meseta
