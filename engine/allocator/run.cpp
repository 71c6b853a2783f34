#include <algorithm>
#include <cstddef>
#include <span>

#include "engine/allocator/state.hpp"
#include "engine/base/vectors.hpp"

namespace meseta {

namespace {

// A run prefetches each agent's free resources this many iterations before it examines the agent.
constexpr std::size_t kPrefetchDistance = 4;

}  // namespace

void Allocator::State::expire(Time now) {
  turns.see(now, candidates.grid_after(now));
  filters.expire(now, [&](AgentSlot agent, Time end) {
    candidates.from(agent, candidates.grid_after(end), now);
  });
}

// Returns the clients that may be offered the agent: the active clients without a demand that are
// not excluded from the agent and have no filter that rejects the offer.
const Bits& Allocator::State::eligible(AgentSlot slot) {
  const Bits& wanted = exclusions.none() ? open_clients : not_excluded(slot);
  if (!filters.any(slot)) return wanted;
  struct Answer {
    const Resources& resources;
    std::uint64_t number;
  };
  const Agent& agent = agents[slot];
  const Bits& refusing = filters.refusing(slot, agent.free, [&](ClientSlot client) {
    if (!agent.mixed) return Answer{agent.free, 0};
    const RoleOffer& offer = role_offer(agent, client);
    return Answer{offer.resources, static_cast<std::uint64_t>(&offer - notes.role_offers.data())};
  });
  // This shortcut is common, because often all clients have declined the agent.
  if (wanted.within(refusing)) {
    notes.may_have.clear();
  } else {
    notes.may_have.assign_difference(wanted, refusing);
  }
  return notes.may_have;
}

bool Allocator::State::everybody_refuses(AgentSlot slot) {
  return candidates.idle(slot) && demands.hungry.empty() && eligible(slot).empty();
}

void Allocator::State::grant(ClientSlot client, AgentSlot slot, Resources offer,
                             std::vector<Grant>& grants) {
  const Quantities scalars = unshared(slot, offer).scalars();
  order->grant(client, scalars);
  if (agents[slot].sharing) volumes.add(client, slot, offer, SharedVolumes::Part::Offered);
  Client& record = clients[client];
  agents[slot].mixed ? charge_limits(client, offer) : charge_limits(client, scalars);
  record.offered += scalars;
  append_made(grants, [&] {
    return Grant{frameworks[record.framework].id, agent_ids[slot], record.role, std::move(offer)};
  });
  if (!notes.ranked.empty()) notes.granted.push_back(slot);
  refresh_idle(slot);
}

// Grants the agent's free resources, or the part that the client may have, to the first eligible
// client. Returns false if no grant was made.
bool Allocator::State::grant_next(AgentSlot slot, std::vector<Grant>& grants) {
  Agent& agent = agents[slot];
  notes.role_offers.clear();
  const Bits& takers = eligible(slot);
  if (takers.empty()) return false;
  order->refresh();
  if (agent.mixed || cuts() || !particular.empty() || turns.any(slot)) {
    return grant_part(slot, takers, {}, grants);
  }
  const ClientSlot client = order->first_of(takers);
  if (client == kNoSlot) return false;
  grant(client, slot, std::exchange(agent.free, Resources{}), grants);
  return true;
}

// Grants the first client in `takers` the part of the agent that it may have. Clients with
// unsatisfied guarantees come first. Returns false if no client can get an offer, or if `rival`
// comes first.
bool Allocator::State::grant_part(AgentSlot slot, const Bits& takers, Rival rival,
                                  std::vector<Grant>& grants) {
  Agent& agent = agents[slot];
  notes.takers = takers;
  turns.for_each(slot, agent.free, [&](ClientSlot client) { notes.takers.clear(client); });
  if (!agent.mixed) notes.takers -= notes.full;
  std::optional<Resources> part;
  ClientSlot client = kNoSlot;
  if (!notes.unsatisfied.empty()) {
    notes.owed_takers = notes.takers;
    notes.owed_takers &= notes.unsatisfied;
    if (rival.owed) notes.owed_takers.set(rival.client);
    client = order->first_where(notes.owed_takers, [&](ClientSlot c) {
      return c == rival.client || (part = owed_offer(slot, c)).has_value();
    });
  }
  if (client == kNoSlot) {
    if (rival.client != kNoSlot) notes.takers.set(rival.client);
    client = order->first_where(notes.takers, [&](ClientSlot c) {
      return c == rival.client || (part = offer(slot, c)).has_value();
    });
  }
  if (client == kNoSlot || client == rival.client) return false;
  const bool all = agent.mixed ? part == role_offer(agent, client).resources : part == agent.free;
  agent.free -= *part;
  if (agent.sharing) notes.offered_volumes += part->shared();
  if (!all) turns.add(client, slot, agent.free + notes.offered_volumes);
  grant(client, slot, *std::move(part), grants);
  return true;
}

void Allocator::State::finish(AgentSlot slot) {
  if (!notes.offered_volumes.empty()) share_again(slot, seen);
  if (turns.any(slot)) candidates.from(slot, turns.end(), seen);
}

// Makes grants for the agent until no client takes any more. Several clients can each get a part of
// the agent.
void Allocator::State::examine(AgentSlot slot, std::vector<Grant>& grants) {
  while (candidates.idle(slot) && grant_next(slot, grants)) continue;
  finish(slot);
}

// A faster way to examine all scheduled agents when only one client wants offers and no limit
// applies. The order of clients is not needed then, so the client is charged only once, for the sum
// of all agents that it gets whole.
void Allocator::State::examine_for(ClientSlot client, std::vector<Grant>& grants) {
  Client& record = clients[client];
  const FrameworkId framework = frameworks[record.framework].id;
  const bool choosy = !exclusions.none() || filters.any_of(client);
  Quantities sum;
  bool granted = false;
  for (const AgentSlot slot : notes.visiting) {
    Agent& agent = agents[slot];
    if (agent.mixed || agent.sharing || turns.any(slot)) {
      examine(slot, grants);
    } else if (candidates.idle(slot) && !(choosy && eligible(slot).empty())) {
      granted = true;
      agent.free.add_scalars_to(sum);
      append_made(grants, [&] {
        return Grant{framework, agent_ids[slot], record.role, std::move(agent.free)};
      });
      agent.free = Resources{};
      candidates.set_idle(slot, false);
      demands.touch(slot);
    }
  }
  if (!granted) return;
  order->grant(client, sum);
  charge_limits(client, sum);
  record.offered += sum;
}

void Allocator::run(Time now, std::vector<Grant>& grants) {
  State& state = *state_;
  state.advance_to(now);
  ++state.stats.runs;
  if (state.paused) return;
  if (!state.holds.by_agent.empty()) state.serve_holds(grants);
  if (state.active_clients.empty()) return;

  if (state.policy.take_withheld()) {
    state.active_clients.for_each([&](ClientSlot client) { state.wake(client); });
  }
  state.notes.visiting.clear();
  state.candidates.take(now, state.notes.visiting);
  const auto by_id = [&](AgentSlot a, AgentSlot b) {
    return state.agent_ids[a] < state.agent_ids[b];
  };
  if (!std::is_sorted(state.notes.visiting.begin(), state.notes.visiting.end(), by_id)) {
    std::sort(state.notes.visiting.begin(), state.notes.visiting.end(), by_id);
  }
  state.find_unsatisfied();
  if (!state.demands.hungry.empty()) state.loosen_shapes();
  state.find_blocked();
  state.order->begin_run();
  const std::size_t granted = grants.size();
  if (!state.demands.hungry.empty()) state.serve_demands(grants);
  if (state.policy.decisions().rank_agent && !state.open_clients.empty()) {
    state.sort_by_rank(state.notes.visiting);
  }
  if (state.open_clients.count() == 1 && !state.cuts() && state.particular.empty() &&
      !state.order->by_lot()) {
    state.examine_for(*state.open_clients.first_where([](ClientSlot) { return true; }), grants);
  } else {
    const std::span<const AgentSlot> visiting = state.notes.visiting;
    for (std::size_t i = 0; i < visiting.size(); ++i) {
      if (i + kPrefetchDistance < visiting.size())
        __builtin_prefetch(&state.agents[visiting[i + kPrefetchDistance]].free);
      state.examine(visiting[i], grants);
    }
  }
  state.stats.visits += state.notes.visiting.size();
  state.stats.grants += grants.size() - granted;
}

}  // namespace meseta
