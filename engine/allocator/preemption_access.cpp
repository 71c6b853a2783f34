#include "engine/allocator/preemption_access.hpp"

#include <algorithm>
#include <utility>

#include "engine/allocator/demand_search.hpp"
#include "engine/allocator/state.hpp"

namespace meseta {

bool Allocator::PreemptionAccess::has_work() const {
  return !state_.demands.hungry.empty() || !state_.holds.by_agent.empty() || state_.lending_stopped;
}

bool Allocator::PreemptionAccess::paused() const { return state_.paused; }

const std::vector<Text>& Allocator::PreemptionAccess::lenders() const { return state_.lenders; }

bool Allocator::PreemptionAccess::take_lending_stopped() {
  return std::exchange(state_.lending_stopped, false);
}

std::vector<WaitingShape> Allocator::PreemptionAccess::waiting() const {
  std::vector<WaitingShape> all;
  state_.demands.hungry.for_each([&](ClientSlot client) {
    const ClientEntry& record = state_.clients[client];
    const FrameworkId framework = state_.frameworks[record.framework].id;
    for (ShapeEntry& entry : state_.demands.of(client).shapes()) {
      if (entry.wanted() > 0) all.push_back({framework, record.role, client, &entry});
    }
  });
  std::stable_sort(all.begin(), all.end(), [](const WaitingShape& a, const WaitingShape& b) {
    return a.priority() > b.priority();
  });
  return all;
}

std::vector<WaitingShape> Allocator::PreemptionAccess::shapes(FrameworkId framework,
                                                              const Text& role) const {
  const std::uint32_t* const slot = state_.framework_slots.find(framework);
  if (slot == nullptr) return {};
  const ClientSlot* const client = state_.find_client(state_.frameworks[*slot], role);
  if (client == nullptr || !state_.demands.clients.test(*client) ||
      state_.clients[*client].suppressed)
    return {};
  std::vector<WaitingShape> all;
  for (ShapeEntry& entry : state_.demands.of(*client).shapes()) {
    all.push_back({framework, role, *client, &entry});
  }
  return all;
}

std::uint32_t Allocator::PreemptionAccess::due(const WaitingShape& waiting) const {
  return state_.demands.of(waiting.client).due(*waiting.entry);
}

bool Allocator::PreemptionAccess::is_within_team_limits(const WaitingShape& waiting) const {
  return state_.teams.admits(waiting.client, waiting.shape().resources);
}

bool Allocator::PreemptionAccess::has_room(const WaitingShape& waiting) {
  return DemandSearch(state_, waiting.client).has_room_within_limits(*waiting.entry);
}

// If less is already free than the guarantees need, the shape does not have to make up for that
// shortfall. It only must not increase the shortfall.
Quantities Allocator::PreemptionAccess::lacking_headroom(const WaitingShape& waiting,
                                                         const Quantities& leaving) const {
  const Quantities& headroom = state_.quotas.headroom();
  if (headroom.empty() || waiting.has_victims) return {};
  const Quantities spare =
      state_.pool + state_.holds.collected + leaving - headroom - state_.holds.wanted.of(Text());
  const Quantities beyond = waiting.shape().resources.ordinary() - spare -
                            state_.quotas.own_headroom(state_.clients[waiting.client].quota);
  Quantities lacking;
  headroom.for_each(
      [&](const ResourceName& name, Quantity) { lacking.set(name, beyond.get(name)); });
  return lacking;
}

const Resources* Allocator::PreemptionAccess::free(const WaitingShape& waiting, AgentId agent) {
  const AgentSlot slot = state_.agent_slot(agent);
  const AgentEntry& record = state_.agents[slot];
  Exclusions& exclusions = state_.exclusions;
  if (!record.can_be_offered() || !record.missing.non_revocable().empty()) return nullptr;
  if (!exclusions.none() && exclusions.excluded(slot).test(waiting.client)) return nullptr;
  const auto& constraints = waiting.entry->constraints;
  if (constraints && constraints->excludes(waiting.role, exclusions.facts(slot))) return nullptr;
  return &record.free;
}

const Resources& Allocator::PreemptionAccess::free(AgentId agent) const {
  return state_.agents[state_.agent_slot(agent)].free;
}

std::optional<AgentId> Allocator::PreemptionAccess::only_host(const WaitingShape& waiting) const {
  const Text* const hostname = only_hostname_of(waiting.shape());
  const auto only =
      hostname == nullptr ? std::nullopt : state_.exclusions.only_agent_called(*hostname);
  if (!only) return std::nullopt;
  return *only == kNoSlot ? AgentId{} : id_of(*only);
}

bool Allocator::PreemptionAccess::ranks_victims() const { return state_.policy.ranks_victims(); }

Rank Allocator::PreemptionAccess::rank_victim(const PolicyVictim& victim, AgentId agent) {
  const AgentSlot slot = state_.agent_slot(agent);
  const Quantities total = state_.agents[slot].total.scalars();
  return state_.policy.rank_victim(victim, {state_.exclusions.facts(slot), total});
}

Resources Allocator::PreemptionAccess::usable(const WaitingShape& waiting,
                                              const Resources& resources) const {
  if (resources.simple()) return resources;
  return state_.usable_part(resources, waiting.client).filter([](const Resource& resource) {
    return !resource.revocable && !resource.shared;
  });
}

std::optional<Time> Allocator::PreemptionAccess::refused_until(const WaitingShape& waiting,
                                                               AgentId agent) {
  if (!state_.filters.any_of(waiting.client)) return std::nullopt;
  return DemandSearch(state_, waiting.client)
      .refused_until({state_.agent_slot(agent), waiting.shape().resources}, state_.seen);
}

std::uint64_t Allocator::PreemptionAccess::turn() const { return state_.demands.turn; }

void Allocator::PreemptionAccess::hold(const WaitingShape& waiting, AgentId agent, Resources copy,
                                       Time until) {
  const AgentSlot slot = state_.agent_slot(agent);
  state_.demands.of(waiting.client).offer(*waiting.entry, 1);
  ++state_.demands.turn;
  state_.refresh_client(waiting.client);
  state_.charge_limits(waiting.client, copy);
  state_.holds.wanted.add(waiting.role, copy.ordinary());
  ++state_.holds.count;
  std::vector<Hold>& held = state_.holds.by_agent[slot];
  held.push_back({.client = waiting.client,
                  .shape = waiting.entry->shape,
                  .priority = waiting.priority(),
                  .wanted = std::move(copy),
                  .until = until});
  state_.fill_holds(slot, held);
}

void Allocator::PreemptionAccess::close(AgentId agent) {
  const AgentSlot slot = state_.agent_slot(agent);
  std::vector<Hold>& held = state_.holds.by_agent[slot];
  if (!held.empty() && !held.back().shape) return;
  held.push_back({.wanted = state_.agents[slot].total.non_shared(), .until = kTimeMax});
  state_.fill_holds(slot, held);
}

void Allocator::PreemptionAccess::open(AgentId agent) {
  const auto held = state_.holds.by_agent.find(state_.agent_slot(agent));
  if (held == state_.holds.by_agent.end() || held->second.back().shape) return;
  state_.drop_hold(held->first, held->second.back());
  held->second.pop_back();
  if (held->second.empty()) state_.holds.by_agent.erase(held);
}

const Holds& Allocator::PreemptionAccess::holds() const { return state_.holds; }

std::span<const Hold> Allocator::PreemptionAccess::holds(AgentId agent) const {
  const auto held = state_.holds.by_agent.find(state_.agent_slot(agent));
  if (held == state_.holds.by_agent.end()) return {};
  return held->second;
}

AgentId Allocator::PreemptionAccess::id_of(AgentSlot agent) const {
  return state_.agent_ids[agent];
}

const Holds& Allocator::PreemptionAccess::holds_of(const Allocator& allocator) {
  return allocator.state_->holds;
}

const Quantities& Allocator::PreemptionAccess::pool_of(const Allocator& allocator) {
  return allocator.state_->pool;
}

std::vector<std::pair<FrameworkId, Text>> Allocator::PreemptionAccess::lending_blockers_of(
    const Allocator& allocator) {
  const State& state = *allocator.state_;
  std::vector<std::pair<FrameworkId, Text>> all;
  state.lending_blockers.for_each([&](ClientSlot slot) {
    const ClientEntry& client = state.clients[slot];
    all.emplace_back(state.frameworks[client.framework].id, client.role);
  });
  return all;
}

}  // namespace meseta
