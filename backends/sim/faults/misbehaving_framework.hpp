// MisbehavingFramework is a policy that misuses its calls and offers while a fault of the scenario
// lasts.
//
// It stands between a driver and the real policy of the framework, and only forwards callbacks
// while no such fault is active. The faults come from the scenario, not from a FaultPlan, so a
// replay misbehaves in the same way. Like the real policy it outlives the framework's processes.
//
// The real policy gets no updates of tasks that this one launches by itself.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "backends/sim/faults/troubles.hpp"
#include "backends/sim/topology.hpp"
#include "engine/scheduler/policy.hpp"

namespace meseta {

class MisbehavingFramework final : public SchedulerPolicy {
 public:
  // A time of misbehaviour.
  struct Spell {
    Trouble kind;
    std::int64_t size = 0;
    Duration from;  // Since the start of its first process.
    Duration until;
    std::set<Text> hostnames = {};  // The agents whose room it takes.
  };

  MisbehavingFramework(std::shared_ptr<SchedulerPolicy> policy, std::vector<Spell> spells);

  void started(Time now, Calls& calls) override;
  void subscribed(FrameworkId framework, Time now, Calls& calls) override;
  void disconnected(Time now, Calls& calls) override;
  void offered(std::span<const Offer> offers, Time now, Calls& calls) override;
  void rescinded(std::span<const OfferId> offers, Time now, Calls& calls) override;
  void update(const StatusUpdate& status, Time now, Calls& calls) override;
  void agent_failed(AgentId agent, Time now, Calls& calls) override;
  void woken(Time now, Calls& calls) override;
  void refused(const Text& message, Time now, Calls& calls) override;
  void inverse_offered(std::span<const InverseOffer> offers, Time now, Calls& calls) override;
  void inverse_rescinded(std::span<const OfferId> offers, Time now, Calls& calls) override;
  void operation_update(const OperationStatus& status, Time now, Calls& calls) override;
  void calls_queued(const CallsQueued& warning, Time now, Calls& calls) override;
  void prefetch(const Text& task, int step) const override { policy_->prefetch(task, step); }
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override;
  [[nodiscard]] std::string unsettled() const override { return policy_->unsettled(); }

 private:
  // The active spell of this kind; null if there is none.
  [[nodiscard]] const Spell* spell(Trouble kind, Time now) const;
  // True if they did anything. Then misuse() has used the offer.
  [[nodiscard]] bool ask(Time now, Calls& calls) const;
  [[nodiscard]] bool misuse(const Offer& offer, Time now, Calls& calls);
  // Only other work takes room. Its own policy is idle, so it wants no offers and sets no alarm.
  void ask_for_room(Time now, Calls& calls) const;
  [[nodiscard]] bool take_room(const Offer& offer, Time now, Calls& calls);
  void launch_what_it_has(const Offer& offer, Calls& calls);
  void launch_what_it_lost(const Offer& offer, Calls& calls);
  void launch_too_much(const Offer& offer, Calls& calls);
  void launch_large(const Offer& offer, std::int64_t kilobytes, Calls& calls);
  void launch_many(const Offer& offer, std::int64_t tasks, Calls& calls);
  [[nodiscard]] Ref<TaskInfo> own_task(const Offer& offer, Resources resources, Text user = {});
  // While it keeps offers it uses the alarm itself, and the real policy is not woken.
  void doze(Time now, Calls& calls);

  std::shared_ptr<SchedulerPolicy> policy_;
  std::vector<Spell> spells_;
  bool begun_ = false;
  Time start_;
  Time rests_until_;
  std::vector<OfferId> kept_;  // Offers that it does not answer before kept_until_.
  Time kept_until_;
  std::set<Text> twice_;  // Tasks that it launched again. An ERROR will come for each.
  std::set<Text> lost_;   // Lost tasks, which may reappear.
  std::map<Text, AgentId> own_;
  std::uint64_t launched_ = 0;  // Number of its own tasks.
};

// `policy`, inside a MisbehavingFramework if the scenario has such a fault for this framework.
std::shared_ptr<SchedulerPolicy> ruled_by_faults(const Scenario& scenario, const Topology& topology,
                                                 std::uint32_t framework,
                                                 std::shared_ptr<SchedulerPolicy> policy);

}  // namespace meseta
