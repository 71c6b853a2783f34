// MisbehavingFramework is a scheduler policy that misuses its calls and offers while a fault of the
// scenario lasts.
//
// It sits between the scheduler driver and the framework's real policy. While no such fault is
// active, it only forwards the callbacks. It takes the faults directly from the scenario and not
// from a FaultPlan, so a replay misbehaves in the same way. Like the real policy, it survives
// restarts of the framework's process.
//
// The real policy receives no updates about the tasks that MisbehavingFramework launches on its
// own.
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
  // A period during which the framework misbehaves in one way.
  struct Spell {
    Trouble kind;
    std::int64_t size = 0;
    // The start of the period. Like `until`, it is measured from the start of the framework's first
    // process.
    Duration from;
    Duration until;
    // For the fault TakeRoom, the agents whose free resources the framework takes.
    std::set<Text> hostnames = {};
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
  // Returns the period of misbehaviour of this kind that is active now, or null if there is none.
  [[nodiscard]] const Spell* active_spell(Trouble kind, Time now) const;
  // flood_reconcile() sends excessive reconciliation calls, and misuse() misuses an offer, if the
  // matching faults are active. Each returns true if it did anything. In that case misuse() has
  // used up the offer.
  [[nodiscard]] bool flood_reconcile(Time now, Calls& calls) const;
  [[nodiscard]] bool misuse(const Offer& offer, Time now, Calls& calls);
  // Implements the fault TakeRoom: revives offers while that fault is active, and suppresses them
  // otherwise. Only the framework kOtherWork has this fault. Its real policy is idle, so that
  // policy wants no offers and sets no alarm.
  void request_capacity(Time now, Calls& calls) const;
  [[nodiscard]] bool take_capacity(const Offer& offer, Time now, Calls& calls);
  void launch_duplicate(const Offer& offer, Calls& calls);
  void relaunch_lost(const Offer& offer, Calls& calls);
  void launch_too_much(const Offer& offer, Calls& calls);
  void launch_large(const Offer& offer, std::int64_t kilobytes, Calls& calls);
  void launch_many(const Offer& offer, std::int64_t tasks, Calls& calls);
  [[nodiscard]] Ref<TaskInfo> make_task(const Offer& offer, Resources resources, Text user = {});
  // While offers are being kept unanswered, sets the framework's alarm to the end of that period.
  // This overrides any alarm of the real policy, which is not woken until then.
  void set_alarm(Time now, Calls& calls);

  std::shared_ptr<SchedulerPolicy> policy_;
  std::vector<Spell> spells_;
  bool begun_ = false;
  Time start_;
  Time paused_until_;
  std::vector<OfferId> kept_;  // The offers that are left unanswered until kept_until_.
  Time kept_until_;
  // The tasks that were launched a second time under the same name. A TASK_ERROR is expected for
  // each of them.
  std::set<Text> duplicates_;
  std::set<Text> lost_;  // The tasks that were reported as unreachable, and may reappear.
  std::map<Text, AgentId> own_;
  std::uint64_t launched_ = 0;  // The number of tasks that make_task() has created.
};

// Returns `policy` wrapped in a MisbehavingFramework if the scenario has a fault that makes this
// framework misbehave. Otherwise returns `policy` itself.
std::shared_ptr<SchedulerPolicy> ruled_by_faults(const Scenario& scenario, const Topology& topology,
                                                 std::uint32_t framework,
                                                 std::shared_ptr<SchedulerPolicy> policy);

}  // namespace meseta
