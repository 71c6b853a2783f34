// ServicesPolicy is the framework that keeps services running and runs jobs. `meseta up` and the
// simulator use it unchanged; what differs between them is its Host.
//
//     offers, updates, changes --> State --step--> launches and kills
//
// Callbacks only note what has happened. A step follows shortly after, so that a burst of updates
// costs one walk through the instances. It acts only while the framework is subscribed.
//
// The owner must store state() before the calls of a callback leave the process.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "engine/scheduler/policy.hpp"
#include "services/change_facts.hpp"
#include "services/offer_pool.hpp"
#include "services/offer_requests.hpp"
#include "services/rollout.hpp"
#include "services/state.hpp"

namespace meseta::services {

class Host {
 public:
  Host() = default;
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;
  virtual ~Host() = default;

  // What the launcher needs to run the instance.
  [[nodiscard]] virtual Text payload(const Service& service, const TaskSpec& task,
                                     const Instance& instance) = 0;
  // Makes the changes that are due, and returns when the next one is.
  [[nodiscard]] virtual Time make_changes(State& /*state*/, Time /*now*/) { return kTimeMax; }
  // The time that schedules follow. If it jumps, woken() must be called.
  [[nodiscard]] virtual Time wall_time(Time now) const { return now; }
  // When it changes, woken() must be called.
  [[nodiscard]] virtual Publication publication() const { return Publication::Current; }
  // Whether a demand can end other tasks. It can change with each subscription.
  [[nodiscard]] virtual bool master_preempts() const { return false; }
};

class ServicesPolicy final : public SchedulerPolicy {
 public:
  ServicesPolicy(State state, std::shared_ptr<Host> host, std::shared_ptr<TextMatchers> matchers);

  [[nodiscard]] const State& state() const { return state_; }
  // woken() must be called after it.
  [[nodiscard]] Result<std::string> change(const Change& change, const ChangeFacts& facts = {}) {
    return make_change(change, facts, state_);
  }

  void started(Time now, Calls& calls) override;
  void subscribed(FrameworkId framework, Time now, Calls& calls) override;
  void disconnected(Time now, Calls& calls) override;
  void offered(std::span<const Offer> offers, Time now, Calls& calls) override;
  void rescinded(std::span<const OfferId> offers, Time now, Calls& calls) override;
  void update(const StatusUpdate& status, Time now, Calls& calls) override;
  void woken(Time now, Calls& calls) override;
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override;
  [[nodiscard]] std::string unsettled() const override;

 private:
  void wake_soon(Time now, Calls& calls);
  void on_absent(Service& service, Instance& instance, const StatusUpdate& status, Time now);
  // Whether the end shows that the next launch must be another, and so is no failure.
  [[nodiscard]] bool learn_from(Service& service, const Instance& ended,
                                const StatusUpdate& status);
  [[nodiscard]] Time step(Time now, Calls& calls);
  [[nodiscard]] Time advance(Service& service, Time now, Calls& calls);
  // Returns how many instances still need offers.
  [[nodiscard]] std::uint32_t launch_missing(Service& service, Time now);
  void launch(Service& service, const Version& version, const OfferPool::Placed& placed, Time now);

  State state_;
  std::shared_ptr<Host> host_;
  OfferPool offers_;
  OfferRequests requests_;
  std::set<AgentId> without_docker_;
  std::set<AgentId> without_root_;
  Time wake_at_ = kTimeMax;
  Time next_change_ = kTimeMax;
};

}  // namespace meseta::services
