#include "engine/allocator/books.hpp"

#include <span>

#include "engine/allocator/state.hpp"

namespace meseta {

namespace {

// Returns the scalar resources that the clients use. This is a template because the type State is
// protected and cannot be named here.
template <class State>
Quantities used_by(const State& state, std::span<const ClientSlot> clients) {
  Quantities sum = state.volumes.sum(clients, SharedVolumes::Part::Used);
  for (const ClientSlot client : clients) {
    const Quantities held = state.order->held(client) - state.volumes.sum({&client, 1});
    sum += held - state.clients[client].offered;
  }
  return sum;
}

template <class State>
Quantities offered_to(const State& state, std::span<const ClientSlot> clients) {
  Quantities sum = state.volumes.sum(clients, SharedVolumes::Part::Offered);
  for (const ClientSlot client : clients) sum += state.clients[client].offered;
  return sum;
}

template <class State>
auto client_in_role(const State& state, FrameworkId framework, const Text& role) {
  return state.find_client(state.frameworks[state.framework_slot(framework)], role);
}

}  // namespace

AllocatorBooks::AllocatorBooks() = default;
AllocatorBooks::~AllocatorBooks() = default;

const Resources& AllocatorBooks::total(AgentId agent) const {
  return state_->agents[state_->agent_slot(agent)].total;
}

Resources AllocatorBooks::free(AgentId agent) const {
  const AgentSlot slot = state_->agent_slot(agent);
  return state_->volumes.without_held(slot, state_->agents[slot].free);
}

std::uint64_t AllocatorBooks::uses(AgentId agent, const Resource& volume) const {
  return state_->volumes.uses(state_->agent_slot(agent), volume);
}

AllocatorBooks::Share AllocatorBooks::dominant_share(FrameworkId framework) const {
  const State& state = *state_;
  const std::span<const ClientSlot> clients =
      state.frameworks[state.framework_slot(framework)].clients;
  Quantities held = state.volumes.sum(clients);
  for (const ClientSlot client : clients) {
    held += state.order->held(client) - state.volumes.sum({&client, 1});
  }
  return share_of(held);
}

AllocatorBooks::Share AllocatorBooks::share_of(const Quantities& held) const {
  const DominantShare share = state_->order->dominant(held);
  return {Quantity{share.part}, Quantity{share.whole}};
}

Quantities AllocatorBooks::offered(FrameworkId framework) const {
  return offered_to(*state_, state_->frameworks[state_->framework_slot(framework)].clients);
}

Quantities AllocatorBooks::used(FrameworkId framework) const {
  return used_by(*state_, state_->frameworks[state_->framework_slot(framework)].clients);
}

Quantities AllocatorBooks::used(FrameworkId framework, const Text& role) const {
  const auto client = client_in_role(*state_, framework, role);
  return client ? used_by(*state_, {client, 1}) : Quantities();
}

Quantities AllocatorBooks::offered(FrameworkId framework, const Text& role) const {
  const auto client = client_in_role(*state_, framework, role);
  return client ? offered_to(*state_, {client, 1}) : Quantities();
}

std::uint64_t AllocatorBooks::filters(FrameworkId framework, const Text& role) const {
  const auto client = client_in_role(*state_, framework, role);
  return client ? state_->filters.count(*client) : 0;
}

bool AllocatorBooks::suppressed(FrameworkId framework, const Text& role) const {
  const auto client = client_in_role(*state_, framework, role);
  return client && state_->clients[*client].suppressed;
}

Quantities AllocatorBooks::revocable() const { return state_->totals - state_->capacity; }

const TeamBooks& AllocatorBooks::teams() const { return state_->teams; }

const Quotas& AllocatorBooks::quotas() const { return state_->quotas; }

const Quantities& AllocatorBooks::capacity() const { return state_->capacity; }

bool AllocatorBooks::admits(const Resources& total) const {
  return state_->totals.addable(total.scalars());
}

AllocatorBooks::Stats AllocatorBooks::stats() const {
  Stats stats = state_->stats;
  stats.filters = state_->filters.count();
  return stats;
}

}  // namespace meseta
