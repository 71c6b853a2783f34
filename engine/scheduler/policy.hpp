// SchedulerPolicy is the part of a framework that its author writes: what to do with offers.
//
// The driver subscribes, resubscribes under the same id, acknowledges each update after update() or
// operation_update() has returned, and after a disconnection asks the master about the tasks in
// claims(). The policy decides what to do with offers and keeps its own list of tasks. It acts
// through Calls, within its callbacks only.
//
// An offer is valid until it is used in accept or decline, rescinded, or the session ends:
// disconnected() ends all offers. A task accepted just before that may get no update. claims() must
// name it, and the answer (GONE, UNKNOWN, ...) comes as an update.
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

// Calls is what a policy can ask the master for. Without a subscription, revive, suppress, request
// and kill are sent with the next one; decline, answers to inverse offers and reconciliations are
// not sent; and the tasks of an accept are reported as DROPPED, as are operations with an id.
class Calls {
 public:
  Calls(Driver& driver, Time now, Outbox& out) : driver_(driver), now_(now), out_(out) {}

  [[nodiscard]] bool subscribed() const;

  void accept(Accept accept);
  void decline(Decline decline);
  void accept_inverse(AcceptInverse accept);
  void decline_inverse(DeclineInverse decline);
  // Asks for the state of these operations, or of all the master knows if there are none.
  void reconcile_operations(std::vector<ReconcileOperations::Claim> operations = {});
  // Without roles: all roles of the framework. Suppressing a suppressed role sends nothing.
  void revive(std::vector<Text> roles = {});
  void suppress(std::vector<Text> roles = {});
  // From now on the role is offered only what the demand names. Each new session begins with the
  // latest demand as it was given, so give the present counts in disconnected().
  void request(RoleDemand demand);
  // Repeated on every new session until an update says that the task has ended.
  void kill(Text task, AgentId agent);
  // Asks for the state of these tasks, or of all if there are none. The driver reconciles by itself
  // when it must. More calls only cost the master time.
  void reconcile(std::vector<Reconcile::Claim> tasks = {});
  // Ends the framework. No callback follows but woken().
  void teardown();
  // Only for the parallel jobs of the simulator, and only with a subscription.
  void allot(Allot call);
  void end_allotment(EndAllotment end);
  // Only for a namespace, and only with a subscription. Repeat it after each.
  void declare(DeclareServices call);

  // Calls woken() at `at`, or at once if that has passed. There is one alarm: a new one replaces
  // it.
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
  // The tasks that were launched and have not ended as far as the policy knows, also those without
  // an update so far. The driver asks about no other task by name.
  [[nodiscard]] virtual std::vector<Reconcile::Claim> claims() const = 0;

  // The other callbacks are optional.

  // The process has started. There is no subscription yet.
  virtual void started(Time, Calls&) {}
  virtual void subscribed(FrameworkId, Time, Calls&) {}
  virtual void disconnected(Time, Calls&) {}
  virtual void rescinded(std::span<const OfferId> /*offers*/, Time, Calls&) {}
  // An agent will be down for maintenance, and the framework uses some of its resources. Without an
  // answer the master does not ask again, and the tasks run until the agent is shut down. Only
  // these offers are rescinded by inverse_rescinded().
  virtual void inverse_offered(std::span<const InverseOffer> /*offers*/, Time, Calls&) {}
  virtual void inverse_rescinded(std::span<const OfferId> /*offers*/, Time, Calls&) {}
  // Comes for operations that have an id.
  virtual void operation_update(const OperationStatus& /*status*/, Time, Calls&) {}
  virtual void agent_failed(AgentId, Time, Calls&) {}
  virtual void executor_failed(const ExecutorFailure& /*failure*/, Time, Calls&) {}
  // The framework exceeds its rate limit, and its calls wait in a queue. If it does
  // not slow down, the master refuses it.
  virtual void calls_queued(const CallsQueued& /*warning*/, Time, Calls&) {}
  virtual void woken(Time, Calls&) {}
  // The master refused the framework for good. No callback follows but woken().
  virtual void refused(const Text& /*message*/, Time, Calls&) {}

  // What the framework still waits for, as a text; empty if nothing. `meseta check` expects it to
  // become empty after the last fault has healed.
  [[nodiscard]] virtual std::string unsettled() const { return {}; }

  // As Component::prefetch, for a task whose update() follows.
  virtual void prefetch(const Text& /*task*/, int /*step*/) const {}

  virtual void allotted(const Allotted& /*answer*/, Time, Calls&) {}
  virtual void allotment_preempted(const AllotmentPreempted& /*message*/, Time, Calls&) {}
};

}  // namespace meseta
