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
// Offers do not all come at once. So a second instance in a place, or an instance on an agent where
// the service has failed, waits until offers were collected for kGathering. An offer on demand
// serves only the service that asked for it.
//
// An offer of kept room (engine/event/declared_services.hpp) serves only its service too, and
// before other offers. It is held for kKeptMin, and then for as long as keep() is called before
// answer().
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
  static constexpr Duration kGathering = milliseconds(1'200);  // An allocation interval, and more.

  static constexpr Duration kKeptMin = seconds(3);  // The end of its task can be told later.

  // A service with `instances: all` that must run on an agent first, or whose volume must be there.
  struct Prerequisite {
    std::string service;
    std::vector<Constraint> constraints;  // It is needed on the agents that meet them,
    std::set<AgentId> ready;              // and is no obstacle on these.
    bool is_volume = false;
    std::string reason = {};  // What is wrong with the other agents, if it is not about a service.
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
  void obey(AgentRules& rules) { rules_ = &rules; }
  void ask(const Host& host) { host_ = &host; }  // It tells what each agent can do.
  // Real offers do not say how large their agents are, which the choice for a volume depends on.
  void tell(std::span<const KnownAgent> agents);
  // With preemption, tasks may have ended for a copy. So planned maintenance does not count there.
  void set_preemption(bool enabled) { preemption_ = enabled; }
  // Launches have failed on these agents.
  void avoid(std::set<AgentId> agents) { failing_ = std::move(agents); }
  // For the next calls of place() and place_on().
  void require(std::vector<Prerequisite> prerequisites) {
    prerequisites_ = std::move(prerequisites);
  }
  // Holds the kept room of the service on the agents for which `wanted` is true.
  void keep(const Service& service, const std::function<bool(AgentId)>& wanted);
  // The services that have kept room.
  [[nodiscard]] std::set<std::string> keepers() const;
  // At least the number of agents that the service uses last.
  [[nodiscard]] std::size_t avoided_by(const Service& service) const;
  [[nodiscard]] bool has_copies() const;  // Whether an offer was made on demand.

  // Finds room for up to `count` instances, and sets the service's obstacle. launch() must follow
  // for each. `turn` is that of the first instance, see share_of(). For a task with data it finds
  // room for new volumes, and operate() must follow.
  [[nodiscard]] std::vector<Placed> place(Service& service, const TaskSpec& task,
                                          std::uint32_t count, std::uint64_t turn, Time now);
  // The same on one offer. It takes `ports` if they are free.
  [[nodiscard]] std::optional<Placed> place_on(std::size_t offer, Service& service,
                                               const TaskSpec& task, const std::vector<Port>& ports,
                                               std::uint64_t turn);
  // An instance does not move for a maintenance to an agent whose own begins before this time.
  void set_horizon(Time wall) { horizon_ = wall; }
  [[nodiscard]] std::size_t size() const { return held_.size(); }
  [[nodiscard]] const Offer& at(std::size_t offer) const { return held_[offer].offer; }
  // `used` is no longer in the offer after it.
  void operate(std::size_t offer, Operation operation, const Resources& used = {});
  [[nodiscard]] const Offer& offer(const Placed& placed) const { return held_[placed.offer].offer; }
  void launch(const Placed& placed, Ref<TaskInfo> task);

  // Accepts and declines all offers, unless place() waits for more. Then it returns until when.
  [[nodiscard]] Time answer(Calls& calls);
  // The same, but it holds kept room.
  [[nodiscard]] Time answer(Calls& calls, Time now);
  // Takes up to these amounts for a task that is no instance. Empty if the offer lacks the memory.
  [[nodiscard]] Resources take_some(std::size_t offer, const Service& service,
                                    const Quantities& amounts);
  // Lets place() choose only agents for which this is true. Null: all again.
  void confine(std::function<bool(const Offer&)> admits) { confinement_ = std::move(admits); }
  // An offer that has all of this one, and `more` as well. It joins two of one agent if it must,
  // and then operate() must follow.
  [[nodiscard]] std::optional<std::size_t> joined_with(std::size_t offer, const Resources& more);

 private:
  struct Held {
    Offer offer;  // With the resources that are left.
    std::vector<Ref<TaskInfo>> tasks;
    std::vector<Operation> operations;
    std::vector<Offer> kept = {};  // The offers of kept room that are a part of `offer`.
    std::string keeper = {};       // Their service. Empty: it also has an ordinary offer.
    Time kept_until = {};
    bool wanted = false;    // By its keeper, in this step.
    bool outgrown = false;  // The next instance needs more.
  };
  struct Candidate;

  void add_kept(const Offer& offer, Time now);
  // Moves kept room into another offer of its agent, if only both together are enough. Returns the
  // offer that has it then.
  [[nodiscard]] std::size_t widen(std::size_t kept, const TaskSpec& task, std::uint64_t turn);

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
  Time gathered_;             // When the offers have been collected for long enough.
  std::set<Text> gathering_;  // The roles that wait for more offers to compare.
  bool preemption_ = false;
  Time horizon_{INT64_MIN};
  AgentRules* rules_ = nullptr;
  std::set<AgentId> failing_;
  std::vector<Prerequisite> prerequisites_;
  const Host* host_ = nullptr;
  std::function<bool(const Offer&)> confinement_;
};

}  // namespace meseta::services
