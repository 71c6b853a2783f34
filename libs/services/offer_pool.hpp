// OfferPool is the set of offers that the scheduler of services holds. It chooses the agent for
// each new instance.
//
// Among the agents that fit, the pool prefers these, in this order:
//
//  1. An agent on which the service has not failed (suspicion.hpp).
//  2. An agent on which no launch of another service has failed.
//  3. An agent without planned maintenance.
//  4. An agent in the place with the fewest instances.
//  5. An agent that enforces the limits of the service (abilities/needs.hpp).
//  6. The agent with the fewest instances.
//  7. For a volume, the emptiest agent (agent_fullness.hpp).
//
// Offers do not all arrive at once. So before the pool puts a second instance in a place, or an
// instance on an agent where the service has failed, it collects offers for the time kGathering. An
// offer that was made for a demand is used only for the service that made the demand.
//
// "Kept room" is the resources that an ended instance has released and that the master offers to
// the same service first (see engine/event/declared_services.hpp). Such an offer is also used only
// for its own service, and is preferred to other offers. The pool holds it for kKeptMin, and after
// that for as long as hold_kept_offers() is called before each answer().
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "engine/scheduler/policy.hpp"
#include "services/agent_filter.hpp"
#include "services/offer_share.hpp"
#include "services/state.hpp"

namespace meseta::services {

class AgentFitness;
class AgentRules;
class Host;
struct InstanceCounts;
struct KnownAgent;

class OfferPool {
 public:
  // How long offers are collected before they are compared. It is a little longer than one
  // allocation interval of the master.
  static constexpr Duration kGathering = milliseconds(1'200);

  // The minimum time for which the pool holds an offer of resources that an ended instance has
  // released. The status update about that end can arrive after the offer.
  static constexpr Duration kKeptMin = seconds(3);

  // A Prerequisite is something that an agent must have before it can take an instance. It is
  // usually a healthy instance of a service with `instances: all`, or the volume of another
  // service.
  struct Prerequisite {
    std::string service;
    // The prerequisite applies only to the agents that meet these constraints.
    std::vector<Constraint> constraints;
    std::set<AgentId> ready;  // The agents that already fulfill the prerequisite.
    bool is_volume = false;
    // If the prerequisite is not about a service: the reason to show for an agent that is not in
    // `ready`.
    std::string reason = {};
  };

  struct Placed {
    std::size_t offer;
    std::string place;
    Share share;
  };

  explicit OfferPool(std::shared_ptr<TextMatchers> matchers) : filter_(std::move(matchers)) {}

  void add(std::span<const Offer> offers, Time now);
  void remove(std::span<const OfferId> offers);
  void clear();
  void set_rules(AgentRules& rules) { rules_ = &rules; }
  // Sets the host that the pool asks what each agent can do.
  void set_host(const Host& host) { host_ = &host; }
  // Gives the pool the total resources of all agents. The choice of an agent for a volume depends
  // on these totals, and the offers of a real master do not include them.
  void set_agents(std::span<const KnownAgent> agents);
  // Sets whether the master preempts. If it does, the pool does not decline an offer that was made
  // for a demand just because the agent has planned maintenance, since tasks may have been killed
  // for that offer.
  void set_preemption(bool enabled) { preemption_ = enabled; }
  // Sets the agents on which a launch of any service has failed. The pool prefers other agents.
  void set_failing_agents(std::set<AgentId> agents) { failing_ = std::move(agents); }
  // Sets the prerequisites that an agent must fulfill in the following calls of place() and
  // place_on().
  void set_prerequisites(std::vector<Prerequisite> prerequisites) {
    prerequisites_ = std::move(prerequisites);
  }
  // Keeps holding the offers of resources that ended instances of this service have released, on
  // the agents for which `wanted` returns true. The call applies only to the next answer().
  void hold_kept_offers(const Service& service, const std::function<bool(AgentId)>& wanted);
  // Returns the services for which the pool holds resources that their ended instances have
  // released.
  [[nodiscard]] std::set<std::string> services_with_kept() const;
  // Returns an upper bound on the number of agents that the service avoids because of failures.
  [[nodiscard]] std::size_t avoided_agent_count(const Service& service) const;
  // Returns true if the pool holds an offer that the master made for a demand.
  [[nodiscard]] bool has_copies() const;

  // Chooses offers for up to `count` instances, and sets Service::obstacle if not all instances
  // fit. The caller must then call launch() for each result. For a task with data, the function
  // chooses offers for new volumes, and the caller must call add_operation() instead. `turn`
  // selects the ports of the first instance, see share_of().
  [[nodiscard]] std::vector<Placed> place(Service& service, const TaskSpec& task,
                                          std::uint32_t count, std::uint64_t turn, Time now);
  // Places one instance on the given offer, or returns nothing if the instance cannot run there.
  // The instance takes `ports` if they are free. The caller must then call launch() or
  // add_operation().
  [[nodiscard]] std::optional<Placed> place_on(std::size_t offer, Service& service,
                                               const TaskSpec& task, const std::vector<Port>& ports,
                                               std::uint64_t turn);
  // Sets a wall-clock time for moves before maintenance. An instance is not moved to an agent whose
  // own maintenance begins before this time.
  void set_horizon(Time wall) { horizon_ = wall; }
  [[nodiscard]] std::size_t size() const { return held_.size(); }
  [[nodiscard]] const Offer& at(std::size_t offer) const { return held_[offer].offer; }
  // Adds an operation to the answer for this offer, and removes `used` from the offer's remaining
  // resources.
  void add_operation(std::size_t offer, Operation operation, const Resources& used = {});
  [[nodiscard]] const Offer& offer(const Placed& placed) const { return held_[placed.offer].offer; }
  void launch(const Placed& placed, Ref<TaskInfo> task);

  // Accepts the offers that are used and declines the rest. If place() is waiting for more offers
  // to compare, the unused offers of its role are held, and the function returns the time at which
  // that wait ends. Otherwise it returns kTimeMax.
  [[nodiscard]] Time answer(Calls& calls);
  // Works like answer(calls), but also keeps holding the offers of resources that ended instances
  // have released, while they are new or hold_kept_offers() has asked for them.
  [[nodiscard]] Time answer(Calls& calls, Time now);
  // Takes up to `amounts` from the offer, for a helper task that is not an instance. Returns empty
  // resources if the offer has less memory than `amounts`.
  [[nodiscard]] Resources take_up_to(std::size_t offer, const Service& service,
                                     const Quantities& amounts);
  // Restricts place() to the offers for which `admits` returns true. Pass null to lift the
  // restriction.
  void set_offer_filter(std::function<bool(const Offer&)> admits) {
    offer_filter_ = std::move(admits);
  }
  // Returns the index of an offer that has the resources of `offer` and also `more`, or nothing. If
  // necessary, it merges two offers of the same agent, and the caller must then call
  // add_operation() on the result.
  [[nodiscard]] std::optional<std::size_t> merge_to_include(std::size_t offer,
                                                            const Resources& more);

 private:
  struct Held {
    Offer offer;  // The offer, reduced to the resources that are still unused.
    std::vector<Ref<TaskInfo>> tasks;
    std::vector<Operation> operations;
    // The further offers whose resources were merged into `offer`. Usually they hold the resources
    // that an ended instance has released.
    std::vector<Offer> kept = {};
    // The only service that may use this entry, because the resources were released by its
    // instance. Empty if the entry includes an ordinary offer.
    std::string kept_for = {};
    Time kept_until = {};
    // True if the service `keeper` has asked in this step to keep holding the offer.
    bool wanted = false;
    // True if the service's next instance needs more resources than this offer has.
    bool outgrown = false;
  };
  struct Candidate;

  void add_kept(const Offer& offer, Time now);
  // `kept` is the index of an offer of resources that an ended instance has released. If the task
  // fits only into these resources and another offer of the same agent together, merges them into
  // that other offer. Returns the index of the offer that has the resources afterwards.
  [[nodiscard]] std::size_t merge_kept(std::size_t kept, const TaskSpec& task, std::uint64_t turn);

  [[nodiscard]] std::vector<Candidate> candidates(Service& service, const TaskSpec& task,
                                                  const AgentFitness& fitness,
                                                  InstanceCounts& counts);
  void set_fullness(std::vector<Candidate>& candidates, std::uint32_t megabytes) const;

  [[nodiscard]] AgentFitness fitness_for(const Service& service, const TaskSpec& task) const;
  [[nodiscard]] bool admits(Service& service, const TaskSpec& task, const AgentFitness& fitness,
                            const Offer& offer);
  [[nodiscard]] bool violates_rules(Service& service, const Offer& offer) const;

  AgentFilter filter_;
  std::vector<Held> held_;
  std::map<AgentId, Ref<AgentInfo>> agents_;
  // The time at which offers will have been collected for long enough to compare them.
  Time gathering_ends_;
  std::set<Text> gathering_roles_;  // The roles that wait for more offers to compare.
  bool preemption_ = false;
  Time horizon_{INT64_MIN};
  AgentRules* rules_ = nullptr;
  std::set<AgentId> failing_;
  std::vector<Prerequisite> prerequisites_;
  const Host* host_ = nullptr;
  std::function<bool(const Offer&)> offer_filter_;
};

}  // namespace meseta::services
