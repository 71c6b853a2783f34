// OfferPool is the set of offers that the scheduler of services holds. It chooses the agent for
// each new instance.
//
// Of the agents that fit it takes, in this order: one on which the service has not failed
// (suspicion.hpp), one on which no launch of another has, one without planned maintenance, one in
// the place with the fewest instances, one with the fewest instances. Offers do not all come at
// once. So a second instance in a place, and one on an agent where it has failed, waits until
// offers were collected for kGathering. An offer on demand serves only the service that asked.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "engine/scheduler/policy.hpp"
#include "services/agent_filter.hpp"
#include "services/offer_share.hpp"
#include "services/state.hpp"

namespace meseta::services {

class AgentRules;
struct InstanceCounts;

class OfferPool {
 public:
  static constexpr Duration kGathering = milliseconds(1'200);  // An allocation interval, and more.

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
  // With preemption, tasks may have ended for a copy. So planned maintenance does not count there.
  void set_preemption(bool enabled) { preemption_ = enabled; }
  // Launches have failed on these agents.
  void avoid(std::set<AgentId> agents) { failing_ = std::move(agents); }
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

 private:
  struct Held {
    Offer offer;  // With the resources that are left.
    std::vector<Ref<TaskInfo>> tasks;
    std::vector<Operation> operations;
  };
  struct Candidate;

  [[nodiscard]] std::vector<Candidate> candidates(Service& service, const TaskSpec& task,
                                                  InstanceCounts& counts);

  [[nodiscard]] bool admits(Service& service, const TaskSpec& task, const Offer& offer);
  [[nodiscard]] bool violates_rules(Service& service, const Offer& offer) const;

  AgentFilter filter_;
  std::vector<Held> held_;
  Time gathered_;             // When the offers have been collected for long enough.
  std::set<Text> gathering_;  // The roles that wait for more offers to compare.
  bool preemption_ = false;
  Time horizon_{INT64_MIN};
  AgentRules* rules_ = nullptr;
  std::set<AgentId> failing_;
};

}  // namespace meseta::services
