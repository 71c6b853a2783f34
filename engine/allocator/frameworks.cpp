#include <algorithm>

#include "engine/allocator/state.hpp"

namespace meseta {

ClientSlot Allocator::State::client_made(std::uint32_t framework, const Text& role) {
  if (const ClientSlot* const found = find_client(frameworks[framework], role)) return *found;
  const ClientSlot slot = clients.make({.framework = framework, .role = role});
  frameworks[framework].clients.push_back(slot);
  known_clients.set(slot);
  order->add(slot, role, frameworks[framework].name, frameworks[framework].id);
  clients[slot].quota = quotas.hold(role);
  if (teams.any())
    teams.enroll(slot, frameworks[framework].principal, frameworks[framework].space, {});
  return slot;
}

bool Allocator::State::refresh_client(ClientSlot slot) {
  Client& client = clients[slot];
  const bool served = frameworks[client.framework].active && client.subscribed;
  if (!served && demands.clients.test(slot)) {
    demands.of(slot).clear();
    demands.clients.clear(slot);
  }
  const bool demanding = demands.clients.test(slot);
  if (served) client.had_demand = demanding;
  if (!lenders.empty() && refresh_lending_blocker(slot)) refresh_lending();
  const bool active = served && !client.suppressed && (!demanding || demands.of(slot).wants());
  active && !demanding ? open_clients.set(slot) : open_clients.clear(slot);
  if (active && demanding) {
    demands.hungry.set(slot);
  } else {
    demands.hungry.clear(slot);
    demands.due.clear(slot);
  }
  if (active == active_clients.test(slot)) return false;
  order->set_active(slot, active);
  active ? active_clients.set(slot) : active_clients.clear(slot);
  return active;
}

// Schedules an allocation run for a client that has started to want offers. A client that has
// reached its limit can only get reserved or revocable resources, so in that case only agents with
// such resources are scheduled.
void Allocator::State::wake(ClientSlot client) {
  if (demands.hungry.test(client)) {
    ClientDemand& demand = demands.of(client);
    for (ShapeEntry& shape : demand.shapes()) demand.loosen(shape);
    return demands.due.set(client);
  }
  if (candidates.none_idle()) return;
  if (!cuts() || within_reach(client, offer_limit(client))) return candidates.all();
  candidates.for_each_idle([&](AgentSlot agent) {
    if (agents[agent].mixed) candidates.ready(agent);
  });
}

// Applies a new or changed subscription to the framework's clients. wake() is called only at the
// end, because the agents that can be offered depend on the minimum offer sizes of all the
// framework's roles.
void Allocator::State::subscribe(std::uint32_t slot, const Subscription& subscription) {
  const bool has_other_owner = frameworks[slot].principal != subscription.principal ||
                               frameworks[slot].space != subscription.space;
  frameworks[slot].principal = subscription.principal;
  frameworks[slot].space = subscription.space;
  if (has_other_owner && teams.any() && !frameworks[slot].clients.empty()) {
    for (const ClientSlot client : frameworks[slot].clients) enroll_in_teams(client);
    candidates.all();
  }
  for (const Text& role : subscription.roles) client_made(slot, role);
  set_active(slot, subscription.active);
  frameworks[slot].priority = subscription.priority;
  FrameworkEntry::Clients woken;
  bool any_sizes = false;
  bool any_revived = false;
  for (const ClientSlot client : frameworks[slot].clients) {
    Client& record = clients[client];
    const bool was_suppressed = record.subscribed && record.suppressed;
    record.subscribed = std::ranges::contains(subscription.roles, record.role);
    record.suppressed = std::ranges::contains(subscription.suppressed, record.role);
    // Removing a role from the suppressed roles has the same effects as revive(), as in Mesos.
    const bool revived = was_suppressed && record.subscribed && !record.suppressed;
    any_revived = any_revived || revived;
    if (revived || !record.subscribed || !subscription.active) filters.drop_client(client);
    if (revived) turns.drop_client(client);
    order->rename(client, subscription.name);
    const bool renamed = exclusions.admissions().set_client(client, record.role, subscription.name);
    const bool sizes = set_smallest(client, subscription.smallest_offers);
    any_sizes = any_sizes || sizes;
    const bool admitted = set_terms(client, subscription) || renamed || sizes;
    const bool fresh = refresh_client(client);
    if (demands.clients.test(client)) rank_shapes(client);
    if (fresh || (admitted && active_clients.test(client))) woken.push_back(client);
  }
  if (any_sizes) refresh_all_idle();
  for (const ClientSlot client : woken) wake(client);
  if (any_revived && subscription.active) ask_framework(slot);
}

void Allocator::add_framework(const Subscription& subscription) {
  State& state = *state_;
  const std::uint32_t slot = state.frameworks.make(
      {.id = subscription.framework, .name = subscription.name, .active = subscription.active});
  CHECK(state.framework_slots.insert(subscription.framework, slot));
  state.subscribe(slot, subscription);
}

void Allocator::update_framework(const Subscription& subscription) {
  state_->subscribe(state_->framework_slot(subscription.framework), subscription);
}

void Allocator::remove_framework(FrameworkId framework) {
  State& state = *state_;
  const std::uint32_t slot = state.framework_slot(framework);
  state.frameworks[slot].active = false;
  for (const ClientSlot client : state.frameworks[slot].clients) {
    state.clients[client].subscribed = false;
    state.refresh_client(client);
    state.drop_holds_of(client);
    state.filters.drop_client(client);
    state.turns.drop_client(client);
    state.exclusions.drop_client(client);
    state.demands.drop_client(client);
    state.notes.blocked.clear(client);
    if (state.set_smallest(client, std::span<const SmallestOffer>())) state.refresh_all_idle();
    state.order->remove(client);
    state.quotas.drop(state.clients[client].quota);
    state.teams.drop_client(client);
    state.known_clients.clear(client);
    state.clients.release(client);
  }
  state.maintenance.drop_framework(slot);
  state.frameworks.release(slot);
  state.framework_slots.erase(framework);
}

void Allocator::deactivate_framework(FrameworkId framework) {
  State& state = *state_;
  const std::uint32_t slot = state.framework_slot(framework);
  state.set_active(slot, false);
  for (const ClientSlot client : state.frameworks[slot].clients) {
    state.refresh_client(client);
    state.filters.drop_client(client);
  }
}

void Allocator::activate_framework(FrameworkId framework) {
  State& state = *state_;
  const std::uint32_t slot = state.framework_slot(framework);
  state.set_active(slot, true);
  for (const ClientSlot client : state.frameworks[slot].clients) {
    if (state.refresh_client(client)) state.wake(client);
  }
}

void Allocator::suppress(FrameworkId framework, std::span<const Text> roles) {
  State& state = *state_;
  for (const ClientSlot client : state.frameworks[state.framework_slot(framework)].clients) {
    State::Client& record = state.clients[client];
    if (!roles.empty() && !std::ranges::contains(roles, record.role)) continue;
    record.suppressed = true;
    state.refresh_client(client);
  }
}

void Allocator::revive(FrameworkId framework, std::span<const Text> roles) {
  State& state = *state_;
  const std::uint32_t slot = state.framework_slot(framework);
  for (const ClientSlot client : state.frameworks[slot].clients) {
    State::Client& record = state.clients[client];
    if (!roles.empty() && !std::ranges::contains(roles, record.role)) continue;
    record.suppressed = false;
    state.refresh_client(client);
    state.filters.drop_client(client);
    state.turns.drop_client(client);
    if (state.active_clients.test(client)) state.wake(client);
  }
  state.ask_framework(slot);
}

}  // namespace meseta
