// Reduces offers so that they stay within quota limits and `max_offer`, and leave enough free for
// the guarantees of other roles. These reductions apply only to unreserved, non-revocable resources
// (see Resource::ordinary()). The limit of a team also applies to revocable resources, and to
// resources that someone outside the team has reserved.
#include <algorithm>
#include <utility>

#include "engine/allocator/listed.hpp"
#include "engine/allocator/state.hpp"

namespace meseta {

namespace {

// Returns the non-revocable scalars of `total`. `scalars` must be `total.scalars()`.
Quantities non_revocable(const Resources& total, Quantities scalars) {
  for_each_listed(total, [&](const Resource& resource) {
    if (resource.revocable) scalars.subtract(resource.name, resource.scalar);
  });
  return scalars;
}

}  // namespace

void Allocator::State::count_reserved(const Resources& total, bool there) {
  if (teams.any()) teams.count_reserved(total, there);
  for_each_listed(total, [&](const Resource& resource) {
    if (!resource.reserved() || resource.kind != ValueKind::Scalar) return;
    const Text& role = resource.reservations->back().role;
    const Quantities amount{{resource.name, resource.scalar}};
    there ? quotas.reserve(role, amount) : quotas.unreserve(role, amount);
  });
}

void Allocator::State::change_total(const Resources& before, const Resources& after) {
  if (!before.empty()) {
    const Quantities gone = before.scalars();
    totals -= gone;
    capacity -= non_revocable(before, gone);
    count_reserved(before, false);
  }
  const Quantities added = after.scalars();
  totals += added;
  capacity += non_revocable(after, added);
  order->set_totals(totals);
  count_reserved(after, true);
}

void Allocator::State::pool_again(AgentSlot slot) {
  Agent& agent = agents[slot];
  pool -= agent.pooled;
  const bool counts = quotas.any() && candidates.idle(slot);
  agent.pooled = counts ? agent.free.ordinary() : Quantities{};
  pool += agent.pooled;
}

void Allocator::State::find_unsatisfied() {
  notes.unsatisfied.clear();
  notes.full.clear();
  if (quotas.owed().empty()) return;
  active_clients.for_each([&](ClientSlot client) {
    if (!quotas.unsatisfied(clients[client].quota).empty()) notes.unsatisfied.set(client);
  });
}

// Returns the largest amounts of unreserved, non-revocable resources that the client may be
// offered. The result can only decrease during an allocation run, because a grant reduces the free
// resources in `pool` by at least as much as it reduces the unsatisfied guarantees.
Limits Allocator::State::offer_limit(ClientSlot client) const {
  const RoleSlot role = clients[client].quota;
  Limits most = quotas.room(role);
  most.lower(options.max_offer);
  if (teams.is_limited(client)) most.lower(teams.remaining(client));
  const Quantities& owed = quotas.headroom();
  if (owed.empty()) return most;
  const Quantities spare = pool - owed;
  const Quantities own = quotas.own_headroom(role);
  Limits beside_others;
  owed.for_each([&](const ResourceName& name, Quantity) {
    beside_others.set(name, spare.get(name) + own.get(name));
  });
  most.lower(beside_others);
  return most;
}

bool Allocator::State::within_reach(ClientSlot client, const Limits& most) const {
  const auto& smallest = smallest_for(client);
  return smallest.empty() || std::any_of(smallest.begin(), smallest.end(), [&](const auto& wanted) {
           return most.cap(wanted) == wanted;
         });
}

// Returns the resources of the agent that can be offered to the client, or no value if no offer is
// possible. The caller must have checked that none of the client's filters covers all the free
// resources that the client can use.
std::optional<Resources> Allocator::State::offer(AgentSlot slot, ClientSlot client) {
  const Agent& agent = agents[slot];
  const Resources& all = agent.mixed ? role_offer(agent, client).resources : agent.free;
  if (!large_enough(counting(slot, all), client)) return std::nullopt;
  if (!cuts()) return all;
  const Limits limits = offer_limit(client);
  const Quantities ordinary = all.ordinary();
  const bool exceeds_team = agent.mixed && teams.is_limited(client) && !teams.admits(client, all);
  if (limits.cap(ordinary) == ordinary && !exceeds_team) return all;
  Resources part = limits.cut(exceeds_team ? teams.cut_to_limits(client, all) : all);
  if (large_enough(counting(slot, part), client)) {
    if (filters.refuses(client, slot, part)) return std::nullopt;
    return part;
  }
  if (!agent.mixed && !within_reach(client, limits)) notes.full.set(client);
  return std::nullopt;
}

// Returns the result of offer() if that offer helps to satisfy a quota guarantee of the client's
// role or of a role above it. Otherwise returns no value.
std::optional<Resources> Allocator::State::owed_offer(AgentSlot slot, ClientSlot client) {
  const Quantities owed = quotas.unsatisfied(clients[client].quota);
  if (owed.empty()) {
    notes.unsatisfied.clear(client);
    return std::nullopt;
  }
  std::optional<Resources> part = offer(slot, client);
  if (part && part->ordinary().min(owed).empty()) part.reset();
  return part;
}

Result<void> Allocator::set_quotas(const std::vector<QuotaConfig>& configs, bool forced, Time now) {
  State& state = *state_;
  state.advance_to(now);
  auto done = configure(state.quotas, configs, {.forced = forced, .capacity = &state.capacity});
  if (!done) return done;
  state.find_lenders();
  state.demands.clients.for_each([&](ClientSlot client) { state.rank_shapes(client); });
  state.candidates.for_each_idle([&](AgentSlot agent) { state.pool_again(agent); });
  state.candidates.all();
  return done;
}

// Enrolls the client in its teams, with the resources that it has. The amounts in the client order
// must be adjusted for this: teams do not count shared volumes, but they do count the resources
// that preemption holds for the client.
void Allocator::State::enroll_in_teams(ClientSlot client) {
  Quantities held = order->held(client) - volumes.sum({&client, 1});
  for (const auto& [agent, of_agent] : holds.by_agent) {
    for (const Hold& hold : of_agent) {
      if (hold.client == client) hold.wanted.non_shared().add_scalars_to(held);
    }
  }
  const FrameworkEntry& framework = frameworks[clients[client].framework];
  teams.enroll(client, framework.principal, framework.space, held);
}

void Allocator::set_teams(std::span<const TeamSettings> teams, Time now) {
  State& state = *state_;
  state.advance_to(now);
  state.teams.set(teams);
  if (state.teams.any())
    state.known_clients.for_each([&](ClientSlot client) { state.enroll_in_teams(client); });
  state.present.for_each(
      [&](AgentSlot agent) { state.teams.count_reserved(state.agents[agent].total, true); });
  state.candidates.all();
}

void Allocator::await_agent(AgentId agent, const Resources& total) {
  state_->teams.await_agent(agent, total);
}

void Allocator::stop_awaiting(AgentId agent) {
  if (state_->teams.stop_awaiting(agent) && state_->teams.any()) state_->candidates.all();
}

bool Allocator::take_team_growth() { return state_->teams.take_growth(); }

}  // namespace meseta
