// State holds all data of an allocator: its agents, frameworks and clients, and the components that
// make its decisions.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "engine/allocator/allocator.hpp"
#include "engine/allocator/candidates.hpp"
#include "engine/allocator/client_order.hpp"
#include "engine/allocator/demands.hpp"
#include "engine/allocator/entries.hpp"
#include "engine/allocator/exclusions.hpp"
#include "engine/allocator/holds.hpp"
#include "engine/allocator/maintenance.hpp"
#include "engine/allocator/quotas.hpp"
#include "engine/allocator/run_notes.hpp"
#include "engine/allocator/shared_volumes.hpp"
#include "engine/allocator/suspect_cards.hpp"
#include "engine/allocator/turns.hpp"
#include "engine/base/check.hpp"
#include "engine/base/id_lookup.hpp"

namespace meseta {

class AllocatorBooks::State {
 public:
  using Agent = AgentEntry;
  using Client = ClientEntry;
  using Framework = FrameworkEntry;
  using RoleOffer = meseta::RoleOffer;
  explicit State(AllocatorOptions given);  // CHECKs that `given` names a known allocation policy.

  // Advances the allocator's clock, and removes the filters that have expired. Each function that
  // has a `now` parameter must call this first.
  void advance_to(Time now);
  [[deprecated("use advance_to")]] void see(Time now) { advance_to(now); }
  void expire(Time now);

  [[nodiscard]] AgentSlot agent_slot(AgentId agent) const;
  [[nodiscard]] std::uint32_t framework_slot(FrameworkId framework) const;
  // Returns null if the framework has no client in the role. GCC would pass an optional through
  // memory, which stalls the processor.
  [[nodiscard]] const ClientSlot* find_client(const Framework& framework, const Text& role) const;
  [[nodiscard]] ClientSlot client_slot(FrameworkId framework, const Text& role) const;
  ClientSlot client_made(std::uint32_t framework, const Text& role);
  void subscribe(std::uint32_t framework, const Subscription& subscription);
  // Applies the subscription's capabilities and constraints to the client. Returns true if the
  // client may be offered resources that it could not be offered before.
  bool set_terms(ClientSlot client, const Subscription& subscription);
  // Recomputes whether the client is active, which means that it wants offers. Returns true if the
  // client has just become active.
  bool refresh_client(ClientSlot client);
  void wake(ClientSlot client);

  bool set_smallest(ClientSlot client, std::span<const SmallestOffer> given);
  // Calls refresh_idle() for all agents. Must be called after set_smallest() has returned true.
  void refresh_all_idle();
  [[deprecated("pass the framework's SmallestOffers")]] bool set_smallest(
      ClientSlot client, std::optional<std::vector<Quantities>> smallest) {
    std::vector<SmallestOffer> given;
    if (smallest) given.push_back({clients[client].role, *std::move(smallest)});
    const bool changed = set_smallest(client, given);
    if (changed) refresh_all_idle();
    return changed;
  }
  [[nodiscard]] const std::vector<Quantities>& smallest_for(ClientSlot client) const;
  [[nodiscard]] bool large_enough(const Resources& offer, ClientSlot client) const;
  [[nodiscard]] bool large_enough_for_somebody(const Resources& offer) const;
  void set_total(AgentSlot agent, const Resources& total);
  // Updates the agent's flags `mixed` and `sharing`. Must be called after each change of the
  // agent's total that does not go through set_total().
  void classify(AgentSlot agent);
  // Recomputes whether the agent has enough free resources for an offer. Must be called after each
  // change of the agent's free resources.
  void refresh_idle(AgentSlot agent);
  void change_total(const Resources& before, const Resources& after);
  // Returns offered resources to the agent's free resources, and discharges them from the client.
  Holder take_offer_back(FrameworkId framework, const Text& role, AgentId agent,
                         const Resources& resources);
  void free_offer(const Holder& holder, const Resources& resources, OfferSums& sums);
  void charge_limits(ClientSlot client, const Quantities& ordinary);
  void charge_limits(ClientSlot client, const Resources& resources);
  void discharge_limits(ClientSlot client, const Quantities& ordinary);
  void discharge(ClientSlot client, const OfferSums& sums);
  void refuse_offer(ClientSlot client, AgentSlot agent, const Resources& resources, Time end);
  void free_again(AgentSlot agent, Time now);
  [[nodiscard]] Time end_of_turn(Time now) const;
  [[nodiscard]] Time end_of_refusal(Time now, std::optional<Duration> refuse) const;

  // Returns the agent's free resources that the client can use, given its role and capabilities.
  // The result is cached in `notes.role_offers`, which the caller must clear when the agent or its
  // free resources change.
  RoleOffer& role_offer(const Agent& agent, ClientSlot client);
  [[nodiscard]] Resources usable_part(const Resources& resources, ClientSlot client) const;
  // Returns the active clients without a demand that are not excluded from the agent.
  const Bits& not_excluded(AgentSlot agent);
  const Bits& eligible(AgentSlot agent);
  // Returns true if the agent could be offered, but every client is excluded from it or has a
  // filter against it. Always false while any demand wants more copies.
  bool everybody_refuses(AgentSlot agent);
  bool grant_next(AgentSlot agent, std::vector<Grant>& grants);
  bool grant_part(AgentSlot agent, const Bits& takers, Rival rival, std::vector<Grant>& grants);
  void grant(ClientSlot client, AgentSlot agent, Resources offer, std::vector<Grant>& grants);
  void examine(AgentSlot agent, std::vector<Grant>& grants);
  void examine_for(ClientSlot client, std::vector<Grant>& grants);
  // Schedules the agent for a later run if needed, and makes its offered shared volumes free again.
  // Must be called after a run has made grants on the agent.
  void finish(AgentSlot agent);
  // These functions rank agents and serve demands. They are defined in ranked_agents.cpp and
  // demand_run.cpp.
  [[nodiscard]] Rank rank_of(AgentSlot agent, const Resources& free, const PolicyTask* task);
  void sort_by_rank(std::vector<AgentSlot>& slots);
  void loosen_shapes();
  void serve(ClientSlot client, bool owed, std::vector<Grant>& grants);
  void serve_demands(std::vector<Grant>& grants);
  void rank_shapes(ClientSlot client);
  [[nodiscard]] ClientSlot most_urgent(ClientSlot first, const Bits& among);
  // These functions manage the resources that preemption holds. They are defined in holds.cpp.
  [[nodiscard]] bool still_wanted(AgentSlot agent, const Hold& hold);
  [[nodiscard]] bool within_limits(const Hold& hold) const;
  void end_hold(const Hold& hold);
  void drop_hold(AgentSlot agent, const Hold& hold);
  void drop_holds_on(AgentSlot agent);
  void drop_holds_of(ClientSlot client);
  // Frees the resources that the agent's holds have collected. The holds remain, and fill again in
  // the next run.
  void empty_holds(AgentSlot agent);
  void fill_holds(AgentSlot agent, std::vector<Hold>& held);
  void serve_holds(std::vector<Grant>& grants);
  // These functions decide which quota guarantees are lent. They are defined in lending.cpp.
  // Recomputes which roles lend their guarantees. Must be called after each change of quotas.
  void find_lenders();
  // Updates whether the client is in `lending_blockers`. Returns true if this changed, in which
  // case the caller must call refresh_lending().
  bool refresh_lending_blocker(ClientSlot client);
  void refresh_lending();
  // These functions handle shared volumes (see sharing.cpp), and operations that change
  // reservations and volumes (see convert.cpp).
  const Resources& unshared(AgentSlot agent, const Resources& resources);
  const Resources& counting(AgentSlot agent, const Resources& offer);
  void share_again(AgentSlot agent, Time now);
  void convert_held(ClientSlot client, const Quantities& from, const Quantities& to);
  void convert_shared(const Holder& holder, const Resources& from, const Resources& to);
  // These functions schedule inverse offers for agents with planned maintenance. They are defined
  // in inverse.cpp.
  void begin_use(std::uint32_t framework, AgentSlot agent, const Resources& resources);
  void ask(Maintenance::Pair pair, Time from);
  void ask_agent(AgentSlot agent);
  // Makes the framework's inverse offers due immediately, even if the framework has refused them
  // before.
  void ask_framework(std::uint32_t framework);
  void leave_agent_alone(AgentSlot agent);
  void set_active(std::uint32_t framework, bool active);
  // Returns true if quotas, team limits or the maximum offer size can reduce an offer. See
  // cuts.cpp.
  [[nodiscard]] bool cuts() const { return has_quotas_or_limits() || has_max_offer; }
  // Returns true if there are quotas or team limits, so that the resources held on one agent can
  // affect the offers of another agent.
  [[nodiscard]] bool has_quotas_or_limits() const { return quotas.any() || teams.any(); }
  void count_reserved(const Resources& total, bool there);
  void enroll_in_teams(ClientSlot client);
  void pool_again(AgentSlot agent);
  void find_unsatisfied();
  [[nodiscard]] Limits offer_limit(ClientSlot client) const;
  [[deprecated("use offer_limit")]] [[nodiscard]] Limits most(ClientSlot client) const {
    return offer_limit(client);
  }
  [[nodiscard]] bool within_reach(ClientSlot client, const Limits& most) const;
  std::optional<Resources> offer(AgentSlot agent, ClientSlot client);
  std::optional<Resources> owed_offer(AgentSlot agent, ClientSlot client);
  // These functions find the clients that cannot be offered anything. They are defined in
  // blocked.cpp.
  bool could_have(ClientSlot client, AgentSlot agent);
  bool find_witness(ClientSlot client);
  void find_blocked();

  AllocatorOptions options;
  PolicyInForce policy;
  std::unique_ptr<ClientOrder> order;
  SharedVolumes volumes;
  Filters filters;
  Candidates candidates;
  Turns turns;
  Quotas quotas;
  TeamBooks teams;
  Exclusions exclusions;
  Maintenance maintenance;
  Demands demands;
  Quantities totals;
  Quantities capacity;  // The non-revocable part of `totals`.
  // The sum of the free unreserved, non-revocable resources on all agents that can be offered. It
  // is maintained only if there are quotas.
  Quantities pool;
  Bits known_clients;   // All clients, active or not.
  Bits active_clients;  // The clients that want offers.
  Bits open_clients;    // The clients that want offers and have no demand.
  Bits particular;      // The clients that have set their own minimum offer sizes.
  Bits present;         // The slots of all agents that the allocator has.
  Bits mixed_agents;

  Slots<Agent> agents;
  // The id of each agent, by slot. The ids are stored apart from `agents` because each run sorts
  // the agents by id.
  std::vector<AgentId> agent_ids;
  Slots<Client> clients;
  Slots<Framework> frameworks;
  IdLookup<AgentId, AgentSlot> agent_slots;
  IdLookup<FrameworkId, std::uint32_t> framework_slots;

  bool has_max_offer = !options.max_offer.empty();
  // The smallest amount of unreserved cpus that is enough for an offer on its own. refresh_idle()
  // uses it for a quick test.
  Resources cpus_enough;
  bool paused = false;
  Stats stats;
  Time seen;  // The `now` of the latest call of advance_to().
  RunNotes notes;

  Holds holds;
  // The roles whose quota has `lend` set. Empty unless preemption is enabled.
  std::vector<Text> lenders;
  // The clients that keep their roles from lending, because they have no demand and so could not
  // get lent resources back. See lending.cpp.
  Bits lending_blockers;
  // True if some role has stopped lending since the last call of
  // PreemptionAccess::take_lending_stopped().
  bool lending_stopped = false;
  // For each agent, the GPU cards on which the latest task failed. Agents without such cards have
  // no entry.
  std::map<AgentId, SuspectCards> suspect_cards;
};

inline void AllocatorBooks::State::advance_to(Time now) {
  CHECK(seen <= now);
  seen = now;
  if (now >= turns.end() || filters.next_end().value_or(kTimeMax) < now) expire(now);
}

inline AgentSlot AllocatorBooks::State::agent_slot(AgentId agent) const {
  const AgentSlot* const slot = agent_slots.find(agent);
  CHECK(slot != nullptr);
  return *slot;
}

inline std::uint32_t AllocatorBooks::State::framework_slot(FrameworkId framework) const {
  const std::uint32_t* const slot = framework_slots.find(framework);
  CHECK(slot != nullptr);
  return *slot;
}

inline const ClientSlot* AllocatorBooks::State::find_client(const Framework& framework,
                                                            const Text& role) const {
  for (const ClientSlot& client : framework.clients) {
    if (clients[client].role == role) return &client;
  }
  return nullptr;
}

inline ClientSlot AllocatorBooks::State::client_slot(FrameworkId framework,
                                                     const Text& role) const {
  const ClientSlot* const client = find_client(frameworks[framework_slot(framework)], role);
  CHECK(client != nullptr);
  return *client;
}

// Returns `resources` without its shared volumes. The result is valid until the next call.
inline const Resources& AllocatorBooks::State::unshared(AgentSlot slot,
                                                        const Resources& resources) {
  if (!agents[slot].sharing) return resources;
  return notes.unshared_part = resources.non_shared();
}

// Charges unreserved, non-revocable resources to the quotas and the teams of a client.
inline void AllocatorBooks::State::charge_limits(ClientSlot client, const Quantities& ordinary) {
  quotas.charge(clients[client].quota, ordinary);
  teams.charge(client, ordinary);
}

inline void AllocatorBooks::State::charge_limits(ClientSlot client, const Resources& resources) {
  charge_limits(client, resources.ordinary());
  if (!resources.simple()) teams.count_special_entries(client, resources, true);
}

inline void AllocatorBooks::State::discharge_limits(ClientSlot client, const Quantities& ordinary) {
  quotas.discharge(clients[client].quota, ordinary);
  teams.discharge(client, ordinary);
}

// Returns the part of an offer that counts when deciding whether the offer is large enough. The
// result is valid until the next call. A shared volume that is in use is included in offers, but
// does not count. Otherwise the volume alone would be offered again and again.
inline const Resources& AllocatorBooks::State::counting(AgentSlot slot, const Resources& offer) {
  if (!agents[slot].sharing) return offer;
  return notes.counting_part = volumes.without_held(slot, offer);
}

// It is enough to test all free resources of the agent together. If they are too few for an offer,
// then so is the part that any single role can use.
inline void AllocatorBooks::State::refresh_idle(AgentSlot slot) {
  const Agent& agent = agents[slot];
  const bool enough =
      agent.free.contains(cpus_enough) ||
      (!agent.free.empty() && large_enough_for_somebody(counting(slot, agent.free)));
  candidates.set_idle(slot, agent.can_be_offered() && enough);
  demands.touch(slot);
  if (quotas.any()) pool_again(slot);
}

}  // namespace meseta
