// Allocator is the component that decides which client is offered the free resources of each agent.
//
// A client is a pair (framework, role). An allocation run goes through the agents. All free
// resources of an agent are granted to the first eligible client in the order of fair shares. This
// changes the shares, and the next agent follows.
//
//     order      siblings by (share, latest grant, name), at each level of the tree of roles, with
//                the frameworks below their role: fair_order.hpp. Others: client_order.hpp
//     eligible   the client is active and not excluded from the agent (exclusions.hpp), the offer
//                is not below the smallest offer, and no filter holds (filters.hpp)
//
// New and revived frameworks get a run at once. New and released resources get one a batch after
// the last run. Declined resources wait for the grid, which is the multiples of the interval. The
// owner calls next_run() after each event. It returns the earliest instant at which a run could
// grant anything, so no run is useless:
//
//     time        --+------+------------+-------------+---->   | grid
//     refuse for           |            |             |
//     one interval         x............o             granted: the filter still holds at `o`
//
// A client is not offered the resources it gave back before the next instant of the grid, unless
// more is free then or it revives. So runs between two instants of the grid cannot loop.
//
// Agents are examined in the order of their ids, so equal calls make equal grants.
//
// A shared volume stays free while it is in use. A run grants it once (sharing.cpp). Clients with a
// demand are granted copies of their shapes, before the agents are examined (demand_run.cpp).
//
// Duties of the owner: it assigns the ids; names must be valid; sums must stay within kQuantityMax
// (see admits()); `now` must never decrease; all resources of an agent or a framework must be given
// back before it is removed.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "engine/allocator/answers.hpp"
#include "engine/allocator/books.hpp"
#include "engine/allocator/exclusion.hpp"
#include "engine/allocator/options.hpp"
#include "engine/allocator/subscription.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "engine/constraints/agent_facts.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta {

class SuspectCards;

class Allocator : public AllocatorBooks {
 public:
  explicit Allocator(AllocatorOptions options);

  // Agents. A new one is active, and a run for it is due with the next batch.
  void add_agent(AgentId agent, const Resources& total, Time now, const AgentFacts& facts = {});
  void remove_agent(AgentId agent, Time now);  // CHECKs that nothing is held there.
  // The new total may be less than the resources in use. Then nothing is free until enough of these
  // is given back.
  void update_agent(AgentId agent, const Resources& total, Time now);
  // Removes the filters for the agent if its attributes have changed.
  void set_facts(AgentId agent, const AgentFacts& facts, Time now);
  void deactivate_agent(AgentId agent);  // Stops offers of the agent.
  void activate_agent(AgentId agent, Time now);
  // Stops or resumes offers of an agent that has reached a limit of the owner. This is independent
  // of its activation, and inverse offers for the agent continue.
  void set_agent_full(AgentId agent, bool full, Time now);
  void drop_filters(AgentId agent, Time now);  // Removes the filters for the agent.
  // Starts inverse offers to all frameworks that use the agent: those in `uses`, and later ones. If
  // called again, all of them are asked again.
  void begin_maintenance(AgentId agent, std::span<const AgentUse> uses);
  void end_maintenance(AgentId agent);  // Stops the inverse offers.
  // Loads the memory for a release on the agent. The agent may be unknown.
  void prefetch(AgentId agent) const;

  // Frameworks. An active one makes a run due at once, unless all its roles are suppressed.
  using Subscription = meseta::Subscription;
  void add_framework(const Subscription& subscription);
  void remove_framework(FrameworkId framework);  // CHECKs that it holds nothing.
  // Changes the subscription of a known framework. Filters for its remaining roles stay. It keeps
  // the resources that it has in roles it leaves.
  void update_framework(const Subscription& subscription);
  void deactivate_framework(FrameworkId framework);  // Drops its filters and inverse offers.
  void activate_framework(FrameworkId framework);
  // Loads the memory for a release by the framework: in step 0 its entry, and later its clients.
  void prefetch(FrameworkId framework, int step) const;

  // These apply to the given roles, or to all if none are given. Other roles are ignored.
  void suppress(FrameworkId framework, std::span<const Text> roles);
  void revive(FrameworkId framework, std::span<const Text> roles);  // Also drops its filters.

  // Replaces the demand of a role of the framework, which validate_demand() must accept. A run is
  // due at once. The demand ends when the framework is deactivated. Refused if a regex is invalid.
  Result<void> set_demand(FrameworkId framework, const RoleDemand& demand, TextMatchers& matchers);
  // Must be called for each grant with copies, before its resources are given back or launched.
  void settle(FrameworkId framework, const Text& role, const SettledCopies& copies);

  // Granted resources are offered. Then they are declined, rescinded or launched. Launched
  // resources are in use until they are released. A decline adds a filter against offers of this
  // agent that are contained in `resources`. It lasts for `refuse`: 5 s if that is absent or
  // negative, at least the interval, at most 365 days. With 0 it lasts until the next instant of
  // the grid.
  void decline(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
               Time now, std::optional<Duration> refuse);
  void decline(FrameworkId framework, const Text& role, std::span<const DeclinedOffer> offers,
               Time now, std::optional<Duration> refuse);
  // The owner takes an offer back, without a filter. After rescind() other clients can get the
  // resources at once. After recall() the same client can, too.
  void rescind(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
               Time now);
  void recall(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
              Time now);
  void launch(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources);
  // Replaces `from` by `to` in the client's offers and in the agent's total. CHECKs that `from` is
  // offered, that no other client holds its shared volumes, and that only reservations and volumes
  // change. A run is due at once if quotas now count the resources for other roles, and for a new
  // shared volume.
  void convert(FrameworkId framework, const Text& role, AgentId agent, const Resources& from,
               const Resources& to);
  void release(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
               Time now);
  // Grants these resources without a run, whatever the order, filters and quotas say. False unless
  // they are free and within the limits of teams, and the agent can be offered to the client.
  [[nodiscard]] bool offer(FrameworkId framework, const Text& role, AgentId agent,
                           const Resources& resources, Time now);
  // Adds resources in use without an offer, as for the tasks of a reregistered agent. The framework
  // need not be subscribed in the role.
  void occupy(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
              Time now);

  // The weight in thousandths, 1 to 2^20. The default is 1000.
  void set_weight(const Text& role, std::int64_t weight_milli);

  // Sets all quotas or none. See check() for the rules. The capacity is the total of all agents.
  // A run is due at once.
  Result<void> set_quotas(const std::vector<QuotaConfig>& configs, bool forced, Time now);

  // Replaces the teams, which validate_teams() must accept. A run is due at once.
  void set_teams(std::span<const TeamTerms> teams, Time now);
  // Counts the total of an agent against the limit of every team, until the agent is added or
  // stop_awaiting() is called.
  void await_agent(AgentId agent, const Resources& total);
  void stop_awaiting(AgentId agent);
  // Returns true if a team may have got above its limit since the last call.
  [[nodiscard]] bool take_team_growth();

  // Only agents with these hostnames are offered. If absent, all agents are. At most kWhitelistMax.
  void set_whitelist(const std::optional<std::vector<Text>>& hostnames, Time now);

  // The earliest instant, not before `now`, at which a run could grant anything as things are.
  [[nodiscard]] std::optional<Time> next_run(Time now) const;

  // Makes a run and appends its grants in order. While paused there are no grants and no due runs.
  void run(Time now, std::vector<Grant>& grants);
  void pause();
  void resume();
  // The second part of a run. Appends the frameworks that are asked to release resources on agents
  // with planned maintenance. A framework is asked again only after its answer and the time
  // `refuse` in it, which has the same bounds as in decline().
  void run_inverse(Time now, std::vector<InverseGrant>& grants);
  void answer_inverse(FrameworkId framework, AgentId agent, Time now,
                      std::optional<Duration> refuse);

  // The cards that copies get last. See suspect_cards.hpp.
  void note_failed_cards(AgentId agent, const Cards& cards);
  void note_working_cards(AgentId agent, const Cards& cards);
  [[nodiscard]] const SuspectCards* suspect_cards(AgentId agent) const;  // Null: there are none.
  // The same amounts with the best free cards, if `resources` has suspect ones.
  [[nodiscard]] Resources with_better_cards(AgentId agent, const Resources& resources) const;

  class Rooms;  // What preemption needs. See rooms.hpp.
};

}  // namespace meseta
