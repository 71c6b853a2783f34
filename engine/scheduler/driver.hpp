// Driver is the component that speaks the scheduler protocol on behalf of a framework. A
// SchedulerPolicy makes the framework's decisions.
//
// The driver keeps one session with the leading master (see LeaderLink), subscribes on it with the
// framework's id if there is one, and passes the master's messages to the policy. The id is stored
// after the first subscription. Messages are queued until the id is durable, so that no task is
// launched under an id that a crash could lose.
//
// The driver acknowledges each update that has a uuid, after the policy has handled it. It
// reconciles after every subscription, and periodically while there are tasks: it asks the master
// about all tasks that the master knows, and about any other tasks in the policy's claims() (see
// Reconciliation). After every subscription it also resends the demands, and the kills of tasks
// that have not ended.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "engine/event/event.hpp"
#include "engine/event/leader_link.hpp"
#include "engine/event/outbox.hpp"
#include "engine/event/reports.hpp"
#include "engine/scheduler/policy.hpp"
#include "engine/scheduler/reconciliation.hpp"

namespace meseta {

class Driver : public Component {
 public:
  struct Options {
    Ref<FrameworkInfo> info;
    Duration subscription_backoff = seconds(2);
    Duration subscription_backoff_max = minutes(1);
    Duration reconciliation_backoff = seconds(5);
    Duration reconciliation_backoff_max = minutes(5);
    // The time between two periodic reconciliations. It must be at least
    // reconciliation_backoff_max, or 0 to reconcile only after a subscription.
    Duration reconciliation_interval = minutes(15);
    // How long the driver keeps reconciling after a task was reported lost, even if the policy has
    // no tasks. A lost task may still be running, and its agent may reregister. 0 disables this.
    Duration lost_tasks_sought = days(1);
  };

  // The policy must outlive the driver.
  Driver(Options options, SchedulerPolicy& policy);

  void handle(const Event& event, Time now, Outbox& out) override;
  void prefetch(const Event& event, int step) const override;

  // The following functions give read-only access to the driver's state.
  // Returns the framework's id, which is invalid before the first subscription.
  [[nodiscard]] FrameworkId id() const { return id_; }
  [[nodiscard]] bool subscribed() const { return state_ == SubscriptionState::Subscribed; }
  // Returns true while a reconciliation is waiting for the master's answer about some of the
  // policy's tasks.
  [[nodiscard]] bool reconciling() const { return reconciliation_.active(); }
  // Returns true if the master has refused the framework permanently, or the framework was torn
  // down.
  [[nodiscard]] bool ended() const { return state_ == SubscriptionState::Ended; }
  [[deprecated("use ended")]] bool over() const { return ended(); }

  // The kinds of alarms that the driver sets. An alarm of the kind Policy calls
  // SchedulerPolicy::woken(), even if the policy did not request it.
  enum class AlarmKind : std::uint32_t { Link, Reconcile, Policy };

 private:
  friend class Calls;

  enum class SubscriptionState : std::uint8_t {
    Unsubscribed,
    Storing,  // The master has answered, but the framework's id is not durable yet.
    Subscribed,
    Ended,
  };

  void on_message(const Event& event, Time now, Outbox& out);

  // These functions are defined in subscription.cpp.
  void on_boot(const Boot& boot, Time now, Outbox& out);
  void on_alarm(const Alarm& alarm, Time now, Outbox& out);
  void on_leader_is(const LeaderIs& report, Time now, Outbox& out);
  void on_session_opened(const SessionOpened& report, Time now, Outbox& out);
  void on_session_closed(const SessionClosed& report, Time now, Outbox& out);
  void on_stored(const Stored& report, Time now, Outbox& out);
  void on_store_failed(const StoreFailed& report, Time now, Outbox& out);
  void on_subscribed(const Subscribed& message, Time now, Outbox& out);
  void on_framework_error(const FrameworkError& message, Time now, Outbox& out);
  void subscribe(Outbox& out);
  void resend_requests(Outbox& out);
  void finish_subscription(Time now, Outbox& out);
  void disconnect(Time now, Outbox& out);
  void end(Outbox& out);

  // These functions are defined in reconciling.cpp.
  void begin_reconciliation(Time now, Outbox& out);
  void retry_reconciliation(Time now, Outbox& out);
  void wait_for_answers(Time now, Outbox& out);
  void finish_reconciliation(Outbox& out);
  void expect_tasks(Time now, Outbox& out);
  void on_lost_task(Time now, Outbox& out);
  [[nodiscard]] Time next_reconciliation() const;
  void arm_reconciliation(Time at, Outbox& out);
  void stop_reconciliation(Outbox& out);

  // These functions are defined in traffic.cpp.
  void on_offers(const Offers& message, Time now, Outbox& out);
  void on_rescind(const Rescind& message, Time now, Outbox& out);
  void on_inverse_offers(const InverseOffers& message, Time now, Outbox& out);
  void on_rescind_inverse(const RescindInverse& message, Time now, Outbox& out);
  void on_update(const UpdateForward& message, Time now, Outbox& out);
  void on_operation_update(const OperationUpdateForward& message, Time now, Outbox& out);
  void on_agent_failure(const AgentFailure& message, Time now, Outbox& out);
  void on_executor_failure(const ExecutorFailure& message, Time now, Outbox& out);
  void on_calls_queued(const CallsQueued& message, Time now, Outbox& out);
  void on_allotment_preempted(const AllotmentPreempted& message, Time now, Outbox& out);
  void on_allotted(const Allotted& message, Time now, Outbox& out);
  void deliver(const StatusUpdate& status, Time now, Outbox& out);
  void deliver_dropped(Time now, Outbox& out);

  Options options_;
  SchedulerPolicy& policy_;
  LeaderLink link_;
  Reconciliation reconciliation_;
  SubscriptionState state_ = SubscriptionState::Unsubscribed;

  FrameworkId id_;
  bool id_durable_ = false;  // True if id_ is durable in the store.
  // The ticket of the write of id_ that is in progress, or 0 if there is none.
  std::uint64_t pending_ticket_ = 0;
  std::uint64_t last_ticket_ = 0;  // The most recently assigned ticket for a write to the store.
  // The messages from the master that arrived while state_ was Storing.
  std::vector<Event> deferred_messages_;

  bool reconcile_armed_ = false;
  Time last_reconciliation_;  // The time at which the latest reconciliation began.
  // True if the framework may have tasks, so that periodic reconciliation is needed.
  bool has_tasks_ = false;
  // The time until which the driver keeps reconciling because lost tasks may reappear.
  Time reconcile_lost_until_;
  std::vector<Text> suppressed_;  // The roles that the policy wants suppressed, sorted.
  // The roles that the last Subscribe call listed as suppressed.
  std::vector<Text> sent_suppressed_;
  // The latest demand of each role. A demand without shapes is not kept.
  std::map<Text, RoleDemand> demands_;
  // The tasks that the policy has killed and that have not ended yet, with their agents.
  std::map<Text, AgentId> pending_kills_;
  // The TASK_DROPPED updates that the policy must still get, for tasks that it launched while not
  // subscribed.
  std::vector<StatusUpdate> dropped_;
  // The OPERATION_DROPPED updates that the policy must still get, for operations that it requested
  // while not subscribed.
  std::vector<OperationStatus> dropped_operations_;
};

}  // namespace meseta
