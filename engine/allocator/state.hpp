// State is the data of an allocator: agents, frameworks, clients and the parts that decide.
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
  explicit State(AllocatorOptions given);  // CHECKs that the policy is known.

  // Must be called first in each function with a `now`. Handles the filters that have ended.
  void advance_to(Time now);
  [[deprecated("use advance_to")]] void see(Time now) { advance_to(now); }
  void expire(Time now);

  [[nodiscard]] AgentSlot agent_slot(AgentId agent) const;
  [[nodiscard]] std::uint32_t framework_slot(FrameworkId framework) const;
  [[nodiscard]] std::optional<ClientSlot> find_client(const Framework& framework,
                                                      const Text& role) const;
  [[nodiscard]] ClientSlot client_slot(FrameworkId framework, const Text& role) const;
  ClientSlot client_made(std::uint32_t framework, const Text& role);
  void subscribe(std::uint32_t framework, const Subscription& subscription);
  // Returns true if the client may no longer be excluded from some agent.
  bool set_terms(ClientSlot client, const Subscription& terms);
  // Updates whether the client is active. Returns true if it became active.
  bool refresh_client(ClientSlot client);
  void wake(ClientSlot client);

  bool set_smallest(ClientSlot client, std::span<const SmallestOffer> given);
  void refresh_all_idle();  // Must be called after set_smallest() has returned true.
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
  void classify(AgentSlot agent);      // Must be called after each other change of its total.
  void refresh_idle(AgentSlot agent);  // Must be called after each change of the free resources.
  void change_total(const Resources& before, const Resources& after);
  // Gives offered resources back to the agent.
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

  // Updates `notes.role_offers` for an agent with reservations.
  RoleOffer& role_offer(const Agent& agent, ClientSlot client);
  [[nodiscard]] Resources usable_part(const Resources& resources, ClientSlot client) const;
  const Bits& not_excluded(AgentSlot agent);  // Open clients only.
  const Bits& eligible(AgentSlot agent);
  bool everybody_refuses(AgentSlot agent);  // False while any demand wants copies.
  bool grant_next(AgentSlot agent, std::vector<Grant>& grants);
  bool grant_part(AgentSlot agent, const Bits& takers, Rival rival, std::vector<Grant>& grants);
  void grant(ClientSlot client, AgentSlot agent, Resources offer, std::vector<Grant>& grants);
  void examine(AgentSlot agent, std::vector<Grant>& grants);
  void examine_for(ClientSlot client, std::vector<Grant>& grants);
  void finish(AgentSlot agent);  // Must be called after the grants of an agent.
  // See demand_run.cpp and ranked_agents.cpp.
  [[nodiscard]] Rank rank_of(AgentSlot agent, const Resources& free, const PolicyTask* task);
  void sort_by_rank(std::vector<AgentSlot>& slots);
  void loosen_shapes();
  void serve(ClientSlot client, bool owed, std::vector<Grant>& grants);
  void serve_demands(std::vector<Grant>& grants);
  void rank_shapes(ClientSlot client);
  [[nodiscard]] ClientSlot most_urgent(ClientSlot first, const Bits& among);
  // See holds.cpp.
  [[nodiscard]] bool still_wanted(AgentSlot agent, const Hold& hold);
  [[nodiscard]] bool within_limits(const Hold& hold) const;
  void end_hold(const Hold& hold);
  void drop_hold(AgentSlot agent, const Hold& hold);
  void drop_holds_on(AgentSlot agent);
  void drop_holds_of(ClientSlot client);
  void empty_holds(AgentSlot agent);  // They fill again in the next run.
  void fill_holds(AgentSlot agent, std::vector<Hold>& held);
  void serve_holds(std::vector<Grant>& grants);
  // See lending.cpp.
  void find_lenders();                     // Must be called after each change of quotas.
  bool refresh_keeper(ClientSlot client);  // Returns true if refresh_lending() must follow.
  void refresh_lending();
  // See sharing.cpp.
  const Resources& unshared(AgentSlot agent, const Resources& resources);
  const Resources& counting(AgentSlot agent, const Resources& offer);
  void share_again(AgentSlot agent, Time now);
  void convert_held(ClientSlot client, const Quantities& from, const Quantities& to);
  void convert_shared(const Holder& holder, const Resources& from, const Resources& to);
  // Agents with planned maintenance. See inverse.cpp.
  void begin_use(std::uint32_t framework, AgentSlot agent, const Resources& resources);
  void ask(Maintenance::Pair pair, Time from);
  void ask_agent(AgentSlot agent);
  void ask_framework(std::uint32_t framework);  // At once, even if it has refused before.
  void leave_agent_alone(AgentSlot agent);
  void set_active(std::uint32_t framework, bool active);
  // Quotas, the limits of teams and the maximum offer size. See cuts.cpp.
  [[nodiscard]] bool cuts() const { return rations() || has_max_offer; }
  // Returns true if what is held on one agent can decide the offers of another.
  [[nodiscard]] bool rations() const { return quotas.any() || teams.any(); }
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
  // See blocked.cpp.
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
  Quantities pool;     // The ordinary free resources of idle agents. Used only if there are quotas.
  Bits known_clients;  // All clients.
  Bits active_clients;  // Those that want offers.
  Bits open_clients;    // The part of these without a demand.
  Bits particular;      // Clients with smallest offers of their own.
  Bits present;         // All agents.
  Bits mixed_agents;

  Slots<Agent> agents;
  std::vector<AgentId> agent_ids;  // Separate, as each run sorts the agents by id.
  Slots<Client> clients;
  Slots<Framework> frameworks;
  IdLookup<AgentId, AgentSlot> agent_slots;
  IdLookup<FrameworkId, std::uint32_t> framework_slots;

  bool has_max_offer = !options.max_offer.empty();
  Resources cpus_enough;  // Unreserved cpus that are a large enough offer.
  bool paused = false;
  Stats stats;
  Time seen;  // The latest `now`.
  RunNotes notes;

  Holds holds;
  std::vector<Text> lenders;     // The roles with `lend`, if the options allow it.
  Bits keepers;                  // The clients of these roles that cannot ask for a loan back.
  bool lending_stopped = false;  // For some role, since Rooms last asked.
  std::map<AgentId, SuspectCards> suspect_cards;  // None is empty.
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

inline std::optional<ClientSlot> AllocatorBooks::State::find_client(const Framework& framework,
                                                                    const Text& role) const {
  for (const ClientSlot client : framework.clients) {
    if (clients[client].role == role) return client;
  }
  return std::nullopt;
}

inline ClientSlot AllocatorBooks::State::client_slot(FrameworkId framework,
                                                     const Text& role) const {
  const std::optional<ClientSlot> client = find_client(frameworks[framework_slot(framework)], role);
  CHECK(client.has_value());
  return *client;
}

// The resources without shared volumes. The results of this and the next function are valid until
// the next call.
inline const Resources& AllocatorBooks::State::unshared(AgentSlot slot,
                                                        const Resources& resources) {
  if (!agents[slot].sharing) return resources;
  return notes.unshared_part = resources.non_shared();
}

// Counts resources for the quotas and the teams of a client.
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

// The part of an offer that is a reason to make it. A shared volume in use is added to offers, but
// is no reason for one. Otherwise it would be offered again and again.
inline const Resources& AllocatorBooks::State::counting(AgentSlot slot, const Resources& offer) {
  if (!agents[slot].sharing) return offer;
  return notes.counting_part = volumes.without_held(slot, offer);
}

// If all free resources are too little for an offer, then so is the part for any role.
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
