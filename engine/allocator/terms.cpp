// Handles what restricts a client's offers: its capabilities, constraints and minimum offer sizes,
// the facts of agents, and the whitelist.
#include <algorithm>

#include "engine/allocator/state.hpp"

namespace meseta {

namespace {

bool can_use(const Resource& resource, const Capabilities& capabilities) {
  return (capabilities.revocable_resources || !resource.revocable) &&
         (capabilities.shared_resources || !resource.shared) &&
         (capabilities.reservation_refinement || !resource.reserved() ||
          resource.reservations->size() == 1);
}

bool can_use_same(const Capabilities& a, const Capabilities& b) {
  return a.revocable_resources == b.revocable_resources &&
         a.shared_resources == b.shared_resources &&
         a.reservation_refinement == b.reservation_refinement;
}

bool contains_one(const Resources& offer, const std::vector<Quantities>& alternatives) {
  if (offer.empty()) return false;
  const Quantities scalars = offer.scalars();
  for (const Quantities& smallest : alternatives) {
    if (scalars.contains(smallest) || (!offer.simple() && offer.contains(smallest))) return true;
  }
  return alternatives.empty();
}

}  // namespace

// Returns true if the client may be offered resources that it could not be offered before.
bool Allocator::State::set_terms(ClientSlot client, const Subscription& subscription) {
  Client& record = clients[client];
  const bool others = !can_use_same(record.capabilities, subscription.capabilities);
  if (others) filters.recheck_client(client);
  record.capabilities = subscription.capabilities;
  return exclusions.set_client(
             client, {record.role, subscription.capabilities, subscription.constraints}) ||
         others;
}

bool Allocator::State::set_smallest(ClientSlot client, std::span<const SmallestOffer> given) {
  Client& record = clients[client];
  std::optional<std::vector<Quantities>> smallest;
  for (const SmallestOffer& offer : given) {
    if (offer.role == record.role) smallest = offer.alternatives;
  }
  if (record.smallest_offers == smallest) return false;
  record.smallest_offers = std::move(smallest);
  record.smallest_offers ? particular.set(client) : particular.clear(client);
  return true;
}

// If an agent's free resources become enough for an offer, they can satisfy quota guarantees. Less
// must then be kept free on the other agents, so all agents are examined again.
void Allocator::State::refresh_all_idle() {
  const Quantities before = pool;
  present.for_each([&](AgentSlot agent) { refresh_idle(agent); });
  if (!(pool - before).min(quotas.headroom()).empty()) candidates.all();
}

const std::vector<Quantities>& Allocator::State::smallest_for(ClientSlot client) const {
  const Client& record = clients[client];
  return record.smallest_offers ? *record.smallest_offers : options.smallest_offers;
}

bool Allocator::State::large_enough(const Resources& offer, ClientSlot client) const {
  return contains_one(offer, smallest_for(client));
}

bool Allocator::State::large_enough_for_somebody(const Resources& offer) const {
  if (contains_one(offer, options.smallest_offers)) return true;
  bool enough = false;
  particular.for_each([&](ClientSlot client) { enough = enough || large_enough(offer, client); });
  return enough;
}

Allocator::State::RoleOffer& Allocator::State::role_offer(const Agent& agent, ClientSlot client) {
  const std::uint32_t role = order->role_of(client);
  const Capabilities& capabilities = clients[client].capabilities;
  for (RoleOffer& offer : notes.role_offers) {
    if (offer.role == role && can_use_same(offer.capabilities, capabilities)) return offer;
  }
  return notes.role_offers.emplace_back(
      RoleOffer{role, capabilities, usable_part(agent.free, client)});
}

Resources Allocator::State::usable_part(const Resources& resources, ClientSlot client) const {
  const Client& record = clients[client];
  const Resources part = resources.allocatable_to(record.role.view());
  return part.filter([&](const Resource& r) { return can_use(r, record.capabilities); });
}

const Bits& Allocator::State::not_excluded(AgentSlot slot) {
  const Bits& excluded = exclusions.excluded(slot);
  if (excluded.empty()) return open_clients;
  notes.admitted.assign_difference(open_clients, excluded);
  return notes.admitted;
}

void Allocator::set_facts(AgentId agent, const AgentFacts& facts, Time now) {
  State& state = *state_;
  state.advance_to(now);
  const AgentSlot slot = state.agent_slot(agent);
  const AgentFacts& known = state.exclusions.facts(slot);
  if (known == facts) return;
  if (known.attributes != facts.attributes) state.filters.drop_agent(slot);
  state.exclusions.set_agent(slot, facts, state.agents[slot].total.gpus() > Quantity{});
  state.demands.touch(slot);
  state.candidates.changed(slot, now);
}

void Allocator::set_whitelist(const std::optional<std::vector<Text>>& hostnames, Time now) {
  State& state = *state_;
  state.advance_to(now);
  std::vector<AgentSlot> admitted = state.exclusions.set_whitelist(hostnames);
  std::sort(admitted.begin(), admitted.end(),
            [&](AgentSlot a, AgentSlot b) { return state.agent_ids[a] < state.agent_ids[b]; });
  for (const AgentSlot slot : admitted) {
    state.demands.touch(slot);
    state.candidates.changed(slot, now);
  }
}

}  // namespace meseta
