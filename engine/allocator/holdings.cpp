// Keeps account of the resources that clients hold, as offers are declined, rescinded or launched
// and as tasks release resources.
#include <algorithm>

#include "engine/allocator/listed.hpp"
#include "engine/allocator/state.hpp"

namespace meseta {

using Part = SharedVolumes::Part;

// Returns the resources of an offer to its agent, and adds their amounts to `sums`. The caller must
// then pass `sums` to discharge(), which updates the client.
void Allocator::State::free_offer(const Holder& holder, const Resources& resources,
                                  OfferSums& sums) {
  Agent& agent = agents[holder.agent];
  const Resources& taken = unshared(holder.agent, resources);
  taken.add_scalars_to(sums.scalars);
  if (has_special_scalars(resources)) {
    taken.add_scalars_to(sums.special);
    sums.ordinary += resources.ordinary();
    teams.count_special_entries(holder.client, resources, false);
  }
  agent.take_back(taken);
  if (agent.sharing) volumes.take(holder.client, holder.agent, resources, Part::Offered);
  refresh_idle(holder.agent);
}

void Allocator::State::discharge(ClientSlot client, const OfferSums& sums) {
  CHECK(clients[client].offered.contains(sums.scalars));
  clients[client].offered -= sums.scalars;
  order->discharge(client, sums.scalars);
  if (sums.special.empty()) return discharge_limits(client, sums.scalars);
  discharge_limits(client, sums.scalars - sums.special + sums.ordinary);
}

Holder Allocator::State::take_offer_back(FrameworkId framework, const Text& role, AgentId agent,
                                         const Resources& resources) {
  const Holder holder{client_slot(framework, role), agent_slot(agent)};
  OfferSums sums;
  free_offer(holder, resources, sums);
  discharge(holder.client, sums);
  return holder;
}

void Allocator::State::refuse_offer(ClientSlot client, AgentSlot agent, const Resources& resources,
                                    Time end) {
  Agent& record = agents[agent];
  const Resources& refused = filters.add(client, agent, resources, end, record.free, !record.mixed);
  // Make `free` share its storage with the filter's copy. Equal refused resources are stored once,
  // so comparing them with `free` then rarely has to read their lists.
  if (!resources.simple() && record.free == resources) record.free = refused;
}

// Schedules an allocation run for an agent on which resources have become free. With quotas or team
// limits, all agents are scheduled, because the release may also allow offers of other agents.
void Allocator::State::free_again(AgentSlot agent, Time now) {
  candidates.freed(agent, now);
  if (has_quotas_or_limits()) candidates.all_freed(now);
}

// Returns the last nanosecond before the next multiple of the allocation interval. Until then, a
// client is not offered resources again that it has given back.
Time Allocator::State::end_of_turn(Time now) const {
  return candidates.grid_after(now) - Duration{1};
}

Time Allocator::State::end_of_refusal(Time now, std::optional<Duration> refuse) const {
  const Duration span = refuse && *refuse >= Duration{} ? *refuse : kRefuseDefault;
  if (span == Duration{}) return end_of_turn(now);
  return now + std::max(std::min(span, kRefuseMax), options.interval);
}

void Allocator::decline(FrameworkId framework, const Text& role, AgentId agent,
                        const Resources& resources, Time now, std::optional<Duration> refuse) {
  if (resources.empty()) return;
  const DeclinedOffer offer{agent, &resources};
  decline(framework, role, {&offer, 1}, now, refuse);
}

void Allocator::decline(FrameworkId framework, const Text& role,
                        std::span<const DeclinedOffer> offers, Time now,
                        std::optional<Duration> refuse) {
  State& state = *state_;
  state.advance_to(now);
  const ClientSlot client = state.client_slot(framework, role);
  const Time end = state.end_of_refusal(now, refuse);
  const Time grid = state.turns.end();
  const bool alone = state.active_clients.count() == (state.open_clients.test(client) ? 1 : 0);
  const bool rations = state.has_quotas_or_limits();
  // take_back() compares with the agent's total, whose list is rarely in the cache.
  // Loading all totals first lets these cache misses overlap.
  for (const auto& [agent, resources] : offers) {
    if (!resources->simple()) prefetch_listed(state.agents[state.agent_slot(agent)].total);
  }
  OfferSums sums;
  for (const auto& [agent, resources] : offers) {
    const AgentSlot slot = state.agent_slot(agent);
    const bool all = state.agents[slot].free.empty();
    state.free_offer({client, slot}, *resources, sums);
    state.refuse_offer(client, slot, *resources, end);
    if (rations) continue;
    // If every client's filters reject the agent's free resources, the agent needs no allocation
    // run.
    if (!state.agents[slot].mixed && ((alone && all) || state.everybody_refuses(slot))) continue;
    state.candidates.from(slot, grid, now);
  }
  state.discharge(client, sums);
  if (rations) state.candidates.all_from(grid, now);
}

void Allocator::rescind(FrameworkId framework, const Text& role, AgentId agent,
                        const Resources& resources, Time now) {
  if (resources.empty()) return;
  State& state = *state_;
  state.advance_to(now);
  const auto [client, slot] = state.take_offer_back(framework, role, agent, resources);
  if (state.active_clients.test(client)) {
    state.refuse_offer(client, slot, resources, state.end_of_turn(now));
  }
  state.free_again(slot, now);
}

void Allocator::recall(FrameworkId framework, const Text& role, AgentId agent,
                       const Resources& resources, Time now) {
  if (resources.empty()) return;
  State& state = *state_;
  state.advance_to(now);
  const auto [client, slot] = state.take_offer_back(framework, role, agent, resources);
  state.free_again(slot, now);
}

void Allocator::launch(FrameworkId framework, const Text& role, AgentId agent,
                       const Resources& resources) {
  State& state = *state_;
  const AgentSlot slot = state.agent_slot(agent);
  const ClientSlot holder = state.client_slot(framework, role);
  State::Client& client = state.clients[holder];
  const Quantities scalars = state.unshared(slot, resources).scalars();
  CHECK(client.offered.contains(scalars));
  client.offered -= scalars;
  state.begin_use(client.framework, slot, resources);
  if (!state.agents[slot].sharing) return;
  state.volumes.add(holder, slot, resources, Part::Used);
  state.volumes.take(holder, slot, resources, Part::Offered);
}

void Allocator::release(FrameworkId framework, const Text& role, AgentId agent,
                        const Resources& resources, Time now) {
  State& state = *state_;
  state.advance_to(now);
  const AgentSlot slot = state.agent_slot(agent);
  const ClientSlot client = state.client_slot(framework, role);
  const Resources& taken = state.unshared(slot, resources);
  const Quantities scalars = taken.scalars();
  state.order->discharge(client, scalars);
  if (has_special_scalars(resources)) {
    state.discharge_limits(client, resources.ordinary());
    state.teams.count_special_entries(client, resources, false);
  } else {
    state.discharge_limits(client, scalars);
  }
  state.agents[slot].take_back(taken);
  if (state.agents[slot].sharing) state.volumes.take(client, slot, resources, Part::Used);
  if (state.maintenance.planned(slot)) {
    state.maintenance.end_use({slot, state.clients[client].framework}, resources);
  }
  state.refresh_idle(slot);
  state.free_again(slot, now);
}

bool Allocator::offer(FrameworkId framework, const Text& role, AgentId agent,
                      const Resources& resources, Time now) {
  State& state = *state_;
  state.advance_to(now);
  const ClientSlot client = state.client_slot(framework, role);
  const AgentSlot slot = state.agent_slot(agent);
  State::Agent& record = state.agents[slot];
  const bool excluded = !state.exclusions.none() && state.exclusions.excluded(slot).test(client);
  if (!record.can_be_offered() || excluded || !resources.shared().empty() ||
      !record.free.contains(resources))
    return false;
  if (!state.teams.admits(client, resources)) return false;
  const Quantities scalars = resources.scalars();
  state.order->charge(client, scalars);
  state.charge_limits(client, resources);
  state.clients[client].offered += scalars;
  record.give(resources);
  state.refresh_idle(slot);
  return true;
}

void Allocator::occupy(FrameworkId framework, const Text& role, AgentId agent,
                       const Resources& resources, Time now) {
  State& state = *state_;
  state.advance_to(now);
  const ClientSlot client = state.client_made(state.framework_slot(framework), role);
  const AgentSlot slot = state.agent_slot(agent);
  State::Agent& record = state.agents[slot];
  record.sharing = record.sharing || !resources.shared().empty();
  const Resources& taken = state.unshared(slot, resources);
  state.order->charge(client, taken.scalars());
  state.charge_limits(client, resources);
  if (state.teams.is_limited(client)) state.teams.note_growth();
  if (record.sharing) state.volumes.add(client, slot, resources, Part::Used);
  record.give(taken);
  state.begin_use(state.clients[client].framework, slot, resources);
  state.refresh_idle(slot);
  // The occupied resources may have satisfied a guarantee without reducing the free resources, if
  // the agent's total does not include them. This can allow offers of other agents.
  if (state.has_quotas_or_limits())
    state.candidates.all_from(state.candidates.grid_after(now), now);
}

}  // namespace meseta
