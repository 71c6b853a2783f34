// Implements Allocator::convert(), which changes reservations and volumes in offered resources.
#include "engine/allocator/state.hpp"
#include "engine/resources/bare.hpp"

namespace meseta {

namespace {

// Returns true if some of the resources are reserved for a role other than `role`, and so count for
// that other role's quota.
bool concerns_others(const Resources& resources, const Text& role) {
  bool found = false;
  resources.for_each([&](const Resource& resource) {
    found = found || (resource.reserved() && resource.role() != role.view());
  });
  return found;
}

// Returns `resources` with the use count of each shared volume set to 1.
Resources with_single_use(const Resources& resources) {
  if (resources.shared().empty()) return resources;
  Resources result = resources.non_shared();
  resources.for_each([&](const Resource& resource) {
    if (!resource.shared) return;
    Resource entry = resource;
    entry.uses = 1;
    result.add(entry);
  });
  return result;
}

}  // namespace

// Replaces `from` by `to` in the amounts that are offered to the client and that count for its
// share. Both arguments are scalars without shared volumes.
void Allocator::State::convert_held(ClientSlot client, const Quantities& from,
                                    const Quantities& to) {
  CHECK(clients[client].offered.contains(from));
  if (from == to) return;
  clients[client].offered -= from;
  clients[client].offered += to;
  order->discharge(client, from);
  order->charge(client, to);
}

// Replaces the shared volumes in `from` by the shared volumes in `to`. CHECKs that no other offer
// and no task holds a volume in `from`.
void Allocator::State::convert_shared(const Holder& holder, const Resources& from,
                                      const Resources& to) {
  Agent& agent = agents[holder.agent];
  volumes.take(holder.client, holder.agent, from, SharedVolumes::Part::Offered);
  from.for_each([&](const Resource& resource) {
    CHECK(!resource.shared || volumes.uses(holder.agent, resource) == 0);
  });
  volumes.add(holder.client, holder.agent, to, SharedVolumes::Part::Offered);
  agent.sharing = true;
  agent.free -= with_single_use(from.shared());
  agent.free += to.shared();
  refresh_idle(holder.agent);
  if (!to.shared().empty()) candidates.ready(holder.agent);
}

void Allocator::convert(FrameworkId framework, const Text& role, AgentId agent,
                        const Resources& from, const Resources& to) {
  State& state = *state_;
  const AgentSlot slot = state.agent_slot(agent);
  State::Agent& record = state.agents[slot];
  const ClientSlot holder = state.client_slot(framework, role);
  const State::Client& client = state.clients[holder];
  CHECK(bare(from) == bare(to) && to == with_single_use(to));
  state.convert_held(holder, from.non_shared().scalars(), to.non_shared().scalars());
  CHECK(record.total.contains(record.free.non_shared() + with_single_use(from)));
  record.total -= with_single_use(from);
  record.total += to;
  state.classify(slot);
  state.quotas.discharge(client.quota, from.ordinary());
  state.teams.discharge(holder, from);
  state.count_reserved(from, false);
  state.count_reserved(to, true);
  state.teams.charge(holder, to);
  state.quotas.charge(client.quota, to.ordinary());
  if (!from.shared().empty() || !to.shared().empty()) {
    state.convert_shared({holder, slot}, from, to);
  }
  if (state.teams.is_limited(holder)) state.teams.note_growth();
  if (state.teams.any())
    state.candidates.all_from(state.candidates.grid_after(state.seen), state.seen);
  if (!state.quotas.any()) return;
  if (concerns_others(from, role) || concerns_others(to, role)) state.candidates.all();
}

}  // namespace meseta
