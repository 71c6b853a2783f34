#include "engine/allocator/listed.hpp"
#include "engine/allocator/state.hpp"
#include "engine/base/prefetch.hpp"
#include "engine/resources/unnamed_cards.hpp"

namespace meseta {

void Allocator::State::set_total(AgentSlot slot, const Resources& total) {
  Agent& agent = agents[slot];
  change_total(agent.total, total);
  agent.total = total;
  exclusions.admissions().set_total(slot, total);
  agent.sharing = volumes.any(slot);
  classify(slot);
}

void Allocator::State::classify(AgentSlot slot) {
  Agent& agent = agents[slot];
  agent.mixed = false;
  for_each_listed(agent.total, [&](const Resource& resource) {
    agent.mixed = agent.mixed || resource.reserved() || resource.revocable || resource.shared;
    agent.sharing = agent.sharing || resource.shared;
  });
  agent.mixed ? mixed_agents.set(slot) : mixed_agents.clear(slot);
}

void Allocator::add_agent(AgentId agent, const Resources& total, Time now,
                          const AgentFacts& facts) {
  State& state = *state_;
  state.advance_to(now);
  const AgentSlot slot = state.agents.make({.free = total});
  CHECK(state.agent_slots.insert(agent, slot));
  if (state.agent_ids.size() <= slot) state.agent_ids.resize(slot + 1);
  state.agent_ids[slot] = agent;
  state.present.set(slot);
  state.teams.stop_awaiting(agent);
  state.exclusions.set_agent(slot, facts, total.gpus() > Quantity{});
  state.set_total(slot, total);
  state.refresh_idle(slot);
  state.candidates.changed(slot, now);
  if (state.has_quotas_or_limits()) state.candidates.all_changed(now);
}

void Allocator::prefetch(AgentId agent) const {
  const AgentSlot* const slot = state_->agent_slots.find(agent);
  if (slot == nullptr) return;
  // The last field, `pooled`, is not prefetched.
  prefetch_lines(&state_->agents[*slot], sizeof(State::Agent) - sizeof(Quantities));
}

void Allocator::prefetch(FrameworkId framework, int step) const {
  const std::uint32_t* const slot = state_->framework_slots.find(framework);
  if (slot == nullptr) return;
  const FrameworkEntry& entry = state_->frameworks[*slot];
  if (step == 0) return prefetch_lines(&entry, sizeof(entry));
  for (const ClientSlot client : entry.clients) {
    prefetch_lines(&state_->clients[client], sizeof(ClientEntry));
    prefetch_lines(&state_->order->held(client), sizeof(Quantities));
  }
}

void Allocator::remove_agent(AgentId agent, Time now) {
  State& state = *state_;
  state.advance_to(now);
  const AgentSlot slot = state.agent_slot(agent);
  const State::Agent& record = state.agents[slot];
  state.drop_holds_on(slot);
  CHECK(record.free == record.total && record.missing.empty() && !state.volumes.any(slot));
  state.change_total(record.total, {});
  state.candidates.set_idle(slot, false);
  state.demands.touch(slot);
  state.mixed_agents.clear(slot);
  if (state.has_quotas_or_limits()) {
    state.pool_again(slot);
    // The agent's reservations stop counting for quotas and teams, which may allow offers of other
    // agents.
    state.candidates.all_freed(now);
  }
  state.filters.drop_agent(slot);
  state.turns.drop_agent(slot);
  state.exclusions.remove_agent(slot);
  state.maintenance.drop_agent(slot);
  state.present.clear(slot);
  state.agents.release(slot);
  state.agent_slots.erase(agent);
  state.suspect_cards.erase(agent);
}

void Allocator::note_failed_cards(AgentId agent, const Cards& cards) {
  if (!cards.empty()) state_->suspect_cards[agent].note_failure(cards);
}

void Allocator::note_working_cards(AgentId agent, const Cards& cards) {
  const auto found = state_->suspect_cards.find(agent);
  if (found == state_->suspect_cards.end()) return;
  found->second.note_start(cards);
  if (found->second.empty()) state_->suspect_cards.erase(found);
}

Resources Allocator::with_better_cards(AgentId agent, const Resources& resources) const {
  const SuspectCards* const suspects = suspect_cards(agent);
  if (suspects == nullptr || !suspects->has_any(resources.cards())) return resources;
  const Resources wanted = without_cards(resources);
  const auto take = [&](const Resources& from) {
    const auto named = wanted.assign_cards(from);
    return named && from.contains(*named) ? std::optional(*named) : std::nullopt;
  };
  return suspects->choose(state_->agents[state_->agent_slot(agent)].free, take).value_or(resources);
}

const SuspectCards* Allocator::suspect_cards(AgentId agent) const {
  const auto found = state_->suspect_cards.find(agent);
  return found == state_->suspect_cards.end() ? nullptr : &found->second;
}

void Allocator::update_agent(AgentId agent, const Resources& total, Time now) {
  State& state = *state_;
  state.advance_to(now);
  const AgentSlot slot = state.agent_slot(agent);
  State::Agent& record = state.agents[slot];
  state.empty_holds(slot);
  Resources held = record.total;
  held.subtract(record.free);
  held += record.missing;
  state.set_total(slot, total);
  record.free = total;
  record.missing = Resources{};
  record.give(held);
  state.exclusions.set_gpus(slot, total.gpus() > Quantity{});
  state.refresh_idle(slot);
  state.candidates.changed(slot, now);
  if (state.has_quotas_or_limits()) state.candidates.all_changed(now);
}

void Allocator::deactivate_agent(AgentId agent) {
  State& state = *state_;
  const AgentSlot slot = state.agent_slot(agent);
  state.agents[slot].active = false;
  state.drop_holds_on(slot);
  state.refresh_idle(slot);
  state.leave_agent_alone(slot);
}

void Allocator::activate_agent(AgentId agent, Time now) {
  State& state = *state_;
  state.advance_to(now);
  const AgentSlot slot = state.agent_slot(agent);
  if (state.agents[slot].active) return;
  state.agents[slot].active = true;
  state.refresh_idle(slot);
  state.candidates.freed(slot, now);
  if (state.has_quotas_or_limits()) state.candidates.all_freed(now);
  state.ask_agent(slot);
}

void Allocator::set_agent_full(AgentId agent, bool full, Time now) {
  State& state = *state_;
  const AgentSlot slot = state.agent_slot(agent);
  if (state.agents[slot].full == full) return;
  state.advance_to(now);
  state.agents[slot].full = full;
  if (full) state.drop_holds_on(slot);
  state.refresh_idle(slot);
  if (full) return;
  state.candidates.freed(slot, now);
  if (state.has_quotas_or_limits()) state.candidates.all_freed(now);
}

void Allocator::drop_filters(AgentId agent, Time now) {
  State& state = *state_;
  state.advance_to(now);
  const AgentSlot slot = state.agent_slot(agent);
  state.filters.drop_agent(slot);
  state.candidates.changed(slot, now);
}

}  // namespace meseta
