// SchedulerPolicy is the part of a framework that its author writes. It decides what to do with
// offers.
//
// The driver does the protocol work. It subscribes, and resubscribes under the same id. It
// acknowledges each update after update() or operation_update() has returned. After a
// disconnection, it asks the master about the tasks in claims(). The policy decides what to do with
// offers, and keeps its own list of tasks. It acts through a Calls object, and only from within its
// callbacks.
//
// An offer is valid until it is accepted, declined or rescinded, or until the session ends. After
// disconnected(), all offers are invalid. A task that was launched just before the disconnection
// may get no update. claims() must therefore list it, and its state (GONE, UNKNOWN, ...) then
// arrives as an update.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/event/allotment_messages.hpp"
#include "engine/event/calls.hpp"
#include "engine/event/declared_services.hpp"
#include "engine/event/maintenance_messages.hpp"
#include "engine/event/operation_messages.hpp"
#include "engine/event/scheduler_events.hpp"

namespace meseta {

class Driver;
class Outbox;

// Calls is the interface through which a policy sends requests to the master. While the framework
// is not subscribed:
//   - revive(), suppress(), request() and kill() are sent with the next subscription;
//   - decline(), answers to inverse offers, and reconciliation requests are discarded;
//   - the tasks of an accept(), and its operations that have an id, are reported as DROPPED.
class Calls {
 public:
  Calls(Driver& driver, Time now, Outbox& out) : driver_(driver), now_(now), out_(out) {}

  [[nodiscard]] bool subscribed() const;

  void accept(Accept accept);
  void decline(Decline decline);
  void accept_inverse(AcceptInverse accept);
  void decline_inverse(DeclineInverse decline);
  // Asks for the state of these operations. If the list is empty, asks for all the framework's
  // operations that the master knows.
  void reconcile_operations(std::vector<ReconcileOperations::Claim> operations = {});
  // revive() resumes, and suppress() stops, the offers for `roles`. An empty list means all roles
  // of the framework. Suppressing roles that are already suppressed sends nothing.
  void revive(std::vector<Text> roles = {});
  void suppress(std::vector<Text> roles = {});
  // Sets the demand of a role, which is then offered only what the demand names. Each new session
  // starts with the latest demand exactly as it was given, so pass the current counts again in
  // disconnected().
  void request(RoleDemand demand);
  // Asks the master to kill a task. The request is resent on every new session until an update says
  // that the task has ended.
  void kill(Text task, AgentId agent);
  // Asks for the state of these tasks, or of all tasks if the list is empty. The driver already
  // reconciles whenever that is necessary, so extra calls only add load on the master.
  void reconcile(std::vector<Reconcile::Claim> tasks = {});
  // Removes the framework from the cluster. After this, woken() is the only callback that can still
  // be called.
  void teardown();
  // These two calls take and release resources without launching tasks. They are only for the
  // simulator's parallel jobs, and are discarded while the framework is not subscribed.
  void allot(Allot call);
  void end_allotment(EndAllotment end);
  // Declares a namespace's services to the master. The call is discarded while the framework is not
  // subscribed, and must be repeated after each subscription.
  void declare(DeclareServices call);

  // Arranges for woken() to be called at `at`, or immediately if that time has passed. A policy has
  // only one alarm, so this replaces any earlier request.
  void wake(Time at);
  void sleep();

 private:
  Driver& driver_;
  Time now_;
  Outbox& out_;
};

class SchedulerPolicy {
 public:
  SchedulerPolicy() = default;
  SchedulerPolicy(const SchedulerPolicy&) = delete;
  SchedulerPolicy& operator=(const SchedulerPolicy&) = delete;
  virtual ~SchedulerPolicy() = default;

  virtual void offered(std::span<const Offer> offers, Time now, Calls& calls) = 0;
  virtual void update(const StatusUpdate& status, Time now, Calls& calls) = 0;
  // Returns the tasks that the policy has launched and that have not ended as far as it knows,
  // including tasks without any update yet. These are the only tasks that the driver asks the
  // master about by name.
  [[nodiscard]] virtual std::vector<Reconcile::Claim> claims() const = 0;

  // Overriding the remaining callbacks is optional.

  // Called when the process has started, before the first subscription.
  virtual void started(Time, Calls&) {}
  virtual void subscribed(FrameworkId, Time, Calls&) {}
  virtual void disconnected(Time, Calls&) {}
  virtual void rescinded(std::span<const OfferId> /*offers*/, Time, Calls&) {}
  // Called when an agent on which the framework uses resources is going to be down for maintenance.
  // If the policy does not answer, the master does not ask again, and the tasks run until the agent
  // is shut down. Inverse offers are rescinded through inverse_rescinded(), not through
  // rescinded().
  virtual void inverse_offered(std::span<const InverseOffer> /*offers*/, Time, Calls&) {}
  virtual void inverse_rescinded(std::span<const OfferId> /*offers*/, Time, Calls&) {}
  // Called with the new status of an operation. Only operations that have an id are reported.
  virtual void operation_update(const OperationStatus& /*status*/, Time, Calls&) {}
  virtual void agent_failed(AgentId, Time, Calls&) {}
  virtual void executor_failed(const ExecutorFailure& /*failure*/, Time, Calls&) {}
  // Called when the framework exceeds its rate limit, so that its calls wait in a queue. If it does
  // not slow down and the queue overflows, the master refuses the framework.
  virtual void calls_queued(const CallsQueued& /*warning*/, Time, Calls&) {}
  virtual void woken(Time, Calls&) {}
  // Called when the master has refused the framework permanently. After this, woken() is the only
  // callback that can still be called.
  virtual void refused(const Text& /*message*/, Time, Calls&) {}

  // Returns a description of what the framework is still waiting for, or an empty string if it
  // waits for nothing. `meseta check` expects this to become empty after the last fault has healed.
  [[nodiscard]] virtual std::string unsettled() const { return {}; }

  // Called shortly before update() for this task, so that the policy can load the task's data into
  // the CPU cache. `step` is as in Component::prefetch().
  virtual void prefetch(const Text& /*task*/, int /*step*/) const {}

  virtual void allotted(const Allotted& /*answer*/, Time, Calls&) {}
  virtual void allotment_preempted(const AllotmentPreempted& /*message*/, Time, Calls&) {}
};

}  // namespace meseta
