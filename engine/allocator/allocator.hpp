// Allocator is the component that decides which client is offered the free resources of each agent.
//
// A client is a pair (framework, role). An allocation run goes through the agents. It grants all
// free resources of an agent to the first eligible client in the order of fair shares. The grant
// changes the shares, and the run continues with the next agent.
//
//     order      at each level of the role tree, siblings are sorted by (share, latest grant,
//                name), and frameworks are below their role. See fair_order.hpp, and
//                client_order.hpp for other orders
//     eligible   the client is active and not excluded from the agent (exclusions.hpp), the offer
//                has at least the minimum size, and no filter rejects the offer (filters.hpp)
//
// A new or revived framework causes a run immediately. New and released resources cause a run no
// earlier than AllocatorOptions::batch after the previous such run. Declined resources wait for the
// next multiple of the allocation interval. These multiples are called the grid. The allocator's
// owner, usually the master, calls next_run() after each event. next_run() returns the earliest
// time at which a run could grant anything, which avoids useless runs. In this example, a client
// declines an offer at `x` and refuses the resources for one interval:
//
//     time        --+------+------------+-------------+---->   | grid
//     refuse for           |            |             |
//     one interval         x............o             granted: the filter still applies at `o`
//
// A client that gives resources back is not offered these resources again before the next instant
// of the grid, unless more resources become free on the agent or the client revives. So declines
// cannot cause an endless series of runs between two instants of the grid.
//
// Agents are examined in the order of their ids, so the same sequence of calls always produces the
// same grants.
//
// A shared volume counts as free even while it is in use, but one run grants the volume only once
// (sharing.cpp). Before a run examines the agents, it grants copies of their shapes to the clients
// that have a demand (demand_run.cpp).
//
// The owner assigns the ids and must ensure the following: names are valid; sums of resources stay
// within kQuantityMax (see admits()); `now` never decreases; and all resources of an agent or a
// framework are given back before that agent or framework is removed.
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

  // Adds an agent. The agent starts as active, and the next batched allocation run examines it.
  void add_agent(AgentId agent, const Resources& total, Time now, const AgentFacts& facts = {});
  // Removes an agent. CHECKs that none of the agent's resources are offered or in use.
  void remove_agent(AgentId agent, Time now);
  // Changes the agent's total resources. The new total may be less than the resources in use. In
  // that case, released resources first make up for the deficit, and only the rest becomes free.
  void update_agent(AgentId agent, const Resources& total, Time now);
  // Updates the agent's hostname, attributes and domain. If the attributes have changed, also
  // removes all filters that frameworks have set for the agent.
  void set_facts(AgentId agent, const AgentFacts& facts, Time now);
  void deactivate_agent(AgentId agent);  // Stops offering the agent's resources.
  void activate_agent(AgentId agent, Time now);
  // Stops offering the agent's resources if `full` is true, and resumes otherwise. The master uses
  // this when the agent has reached a limit on its number of executors. This setting is independent
  // of deactivate_agent(), and it does not stop inverse offers for the agent.
  void set_agent_full(AgentId agent, bool full, Time now);
  // Removes all filters that frameworks have set for the agent.
  void drop_filters(AgentId agent, Time now);
  // Starts sending inverse offers to all frameworks that use the agent: the frameworks in `uses`,
  // and any framework that starts to use the agent later. A repeated call makes all these
  // frameworks get a new inverse offer.
  void begin_maintenance(AgentId agent, std::span<const AgentUse> uses);
  void end_maintenance(AgentId agent);  // Stops the inverse offers for the agent.
  // Prefetches the memory that release() reads for this agent into the CPU cache. Does nothing if
  // the agent is unknown.
  void prefetch(AgentId agent) const;

  // A framework's terms for offers. Adding an active framework makes an allocation run due
  // immediately, unless all the framework's roles are suppressed.
  using Subscription = meseta::Subscription;
  void add_framework(const Subscription& subscription);
  // Removes a framework. CHECKs that the framework has no offered or used resources.
  void remove_framework(FrameworkId framework);
  // Changes the subscription of a known framework. The framework keeps its filters in the roles in
  // which it stays subscribed. It also keeps the resources that it holds in the roles that it
  // leaves.
  void update_framework(const Subscription& subscription);
  // Stops offers to the framework, and drops its filters and inverse offers.
  void deactivate_framework(FrameworkId framework);
  void activate_framework(FrameworkId framework);
  // Prefetches the memory that release() reads for this framework into the CPU cache. Step 0
  // prefetches the framework's entry, and later steps prefetch the entries of its clients.
  void prefetch(FrameworkId framework, int step) const;

  // Stops offers to the framework in the given roles, or in all its roles if `roles` is empty.
  // Roles that the framework does not have are ignored.
  void suppress(FrameworkId framework, std::span<const Text> roles);
  // Resumes offers to the framework and drops its filters in the given roles, or in all its roles
  // if `roles` is empty.
  void revive(FrameworkId framework, std::span<const Text> roles);

  // Replaces the framework's demand in one role, and makes an allocation run due immediately. The
  // demand must pass validate_demand(). It is dropped when the framework is deactivated. Returns an
  // error if a regular expression in the demand's constraints is invalid.
  Result<void> set_demand(FrameworkId framework, const RoleDemand& demand, TextMatchers& matchers);
  // Reports how many of the copies in an offer on demand were launched. Must be called for each
  // grant that has copies, before the grant's resources are given back or launched.
  void settle(FrameworkId framework, const Text& role, const SettledCopies& copies);

  // Granted resources count as offered until they are declined, rescinded or launched. Launched
  // resources count as in use until they are released.
  //
  // decline() gives offered resources back, and adds a filter that rejects each offer of this agent
  // that is contained in `resources`. The filter lasts for `refuse`, but at least for the
  // allocation interval and at most for 365 days. If `refuse` is absent or negative, 5 s is used.
  // If `refuse` is 0, the filter lasts until the next multiple of the allocation interval.
  void decline(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
               Time now, std::optional<Duration> refuse);
  void decline(FrameworkId framework, const Text& role, std::span<const DeclinedOffer> offers,
               Time now, std::optional<Duration> refuse);
  // These functions take an offer back from a client that has not declined it. After rescind(),
  // other clients can get the resources immediately, but the same client must wait for the next
  // multiple of the allocation interval. After recall(), the same client need not wait either.
  void rescind(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
               Time now);
  void recall(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
              Time now);
  void launch(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources);
  // Applies an operation that changes reservations or volumes: replaces `from` by `to` in the
  // client's offered resources and in the agent's total. CHECKs that `from` is offered to the
  // client, that no other client holds the shared volumes in `from`, and that only reservations and
  // volumes change. An allocation run is due immediately if the change affects the quota of another
  // role or creates a shared volume.
  void convert(FrameworkId framework, const Text& role, AgentId agent, const Resources& from,
               const Resources& to);
  void release(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
               Time now);
  // Grants these resources to the client without an allocation run, ignoring the order of clients,
  // filters and quotas. Returns false and grants nothing unless the resources are free, contain no
  // shared volume and are within the limits of the client's teams, and the agent can be offered to
  // the client.
  [[nodiscard]] bool offer(FrameworkId framework, const Text& role, AgentId agent,
                           const Resources& resources, Time now);
  // Records resources as in use although they were never offered, for example for the tasks of an
  // agent that has reregistered. The framework need not be subscribed in the role.
  void occupy(FrameworkId framework, const Text& role, AgentId agent, const Resources& resources,
              Time now);

  // Sets the weight of a role in thousandths, from 1 to 2^20. The default is 1000.
  void set_weight(const Text& role, std::int64_t weight_milli);

  // Sets all the given quotas and makes an allocation run due immediately. If any quota is invalid,
  // returns an error and sets none. See check() in quota_check.hpp for the rules. The capacity in
  // these rules is the sum of the non-revocable resources of all agents.
  Result<void> set_quotas(const std::vector<QuotaConfig>& configs, bool forced, Time now);

  // Replaces all teams, and makes an allocation run due immediately. `teams` must pass
  // validate_teams().
  void set_teams(std::span<const TeamSettings> teams, Time now);
  // Counts the total resources of an agent that has not reregistered yet against the limit of every
  // team, because any team may be using these resources. This lasts until the agent is added or
  // stop_awaiting() is called.
  void await_agent(AgentId agent, const Resources& total);
  void stop_awaiting(AgentId agent);
  // Returns true if a team may have exceeded its limit since the last call.
  [[nodiscard]] bool take_team_growth();

  // Restricts offers to the agents with these hostnames, of which there can be at most
  // kWhitelistMax. If `hostnames` is absent, all agents are offered.
  void set_whitelist(const std::optional<std::vector<Text>>& hostnames, Time now);

  // Returns the earliest time, not before `now`, at which an allocation run could grant anything if
  // nothing else changes. Returns no value if no run is needed.
  [[nodiscard]] std::optional<Time> next_run(Time now) const;

  // Performs an allocation run and appends the grants to `grants` in the order in which they were
  // made. While the allocator is paused, a run grants nothing and next_run() returns no value.
  void run(Time now, std::vector<Grant>& grants);
  void pause();
  void resume();
  // Performs the second part of an allocation run, which makes inverse offers. Appends to `grants`
  // the frameworks that should release their resources on agents with planned maintenance. A
  // framework is asked again only after it has answered and the `refuse` duration of that answer
  // has passed. `refuse` has the same bounds as in decline().
  void run_inverse(Time now, std::vector<InverseGrant>& grants);
  void answer_inverse(FrameworkId framework, AgentId agent, Time now,
                      std::optional<Duration> refuse);

  // These functions report the GPU cards on which a task has failed or has started. Cards on which
  // the latest task failed are "suspect", and are chosen last for offers on demand. See
  // suspect_cards.hpp.
  void note_failed_cards(AgentId agent, const Cards& cards);
  void note_working_cards(AgentId agent, const Cards& cards);
  // Returns the agent's GPU cards on which the latest task has failed, or null if there are none.
  [[nodiscard]] const SuspectCards* suspect_cards(AgentId agent) const;
  // If `resources` includes GPU cards on which the latest task has failed, returns the same amounts
  // on the agent's least suspect free cards. Otherwise returns `resources` unchanged.
  [[nodiscard]] Resources with_better_cards(AgentId agent, const Resources& resources) const;

  class PreemptionAccess;  // The part of the allocator's interface that preemption uses. See
                           // preemption_access.hpp.
};

}  // namespace meseta
