// Driver is the component that speaks the scheduler protocol for a framework, whose decisions are
// made by a policy.
//
// It keeps one session with the leading master (LeaderLink), subscribes on it, under the
// framework's id if it has one, and passes the master's messages to the policy. The id is persisted
// with the first subscription. Until it is durable the messages are held back, so that no task is
// launched under an id that a crash would undo.
//
// The driver acknowledges each update that carries a uuid after the policy has seen it. On every
// subscription, and at intervals while there are tasks, it reconciles: it asks the master about all
// tasks the master knows, and about others that the policy claims (Reconciliation). On every
// subscription it also repeats demands, and kills of tasks that have not ended.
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
    // Time from one reconciliation to the next. At least reconciliation_backoff_max; or 0, to
    // reconcile only after a subscription.
    Duration reconciliation_interval = minutes(15);
    // A lost task may run on, and its agent may reregister. For so long after the loss the driver
    // keeps reconciling, even if the policy claims no tasks. 0: it does not.
    Duration lost_tasks_sought = days(1);
  };

  // The policy must outlive the driver.
  Driver(Options options, SchedulerPolicy& policy);

  void handle(const Event& event, Time now, Outbox& out) override;
  void prefetch(const Event& event, int step) const override;

  // For observers.
  [[nodiscard]] FrameworkId id() const { return id_; }  // Invalid before the first subscription.
  [[nodiscard]] bool subscribed() const { return standing_ == Standing::Subscribed; }
  // The master has not answered about all claimed tasks yet.
  [[nodiscard]] bool reconciling() const { return reconciliation_.active(); }
  // The master refused the framework for good, or it was torn down.
  [[nodiscard]] bool ended() const { return standing_ == Standing::Ended; }
  [[deprecated("use ended")]] bool over() const { return ended(); }

  // An alarm of the kind Policy wakes the policy, also if it has asked for none.
  enum class AlarmKind : std::uint32_t { Link, Reconcile, Policy };

 private:
  friend class Calls;

  enum class Standing : std::uint8_t {
    Unsubscribed,
    Storing,  // The master has answered, the id is not durable yet.
    Subscribed,
    Ended,
  };

  void on_message(const Event& event, Time now, Outbox& out);

  // subscription.cpp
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

  // reconciling.cpp
  void begin_reconciliation(Time now, Outbox& out);
  void ask_again(Time now, Outbox& out);
  void wait_for_answers(Time now, Outbox& out);
  void finish_reconciliation(Outbox& out);
  void expect_tasks(Time now, Outbox& out);
  void on_lost_task(Time now, Outbox& out);
  [[nodiscard]] Time next_reconciliation() const;
  void arm_reconciliation(Time at, Outbox& out);
  void stop_reconciliation(Outbox& out);

  // traffic.cpp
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
  Standing standing_ = Standing::Unsubscribed;

  FrameworkId id_;
  bool durable_ = false;       // id_ is in the store.
  std::uint64_t storing_ = 0;  // The ticket that makes id_ durable, while it is on its way; else 0.
  std::uint64_t tickets_ = 0;  // The last ticket in use.
  std::vector<Event> held_;    // Messages of the master that came while Storing.

  bool reconcile_armed_ = false;
  Time reconciled_;                     // When the latest reconciliation began.
  bool has_tasks_ = false;              // There may be tasks to reconcile.
  Time lost_until_;                     // Until then lost tasks may reappear.
  std::vector<Text> suppressed_;        // The roles that the policy wants suppressed, sorted.
  std::vector<Text> sent_suppressed_;   // The suppressed roles in the last Subscribe.
  std::map<Text, RoleDemand> demands_;  // The latest of each role, if it has shapes.
  std::map<Text, AgentId> kills_;       // Tasks that the policy killed and that have not ended.
  std::vector<StatusUpdate> dropped_;   // Tasks accepted without a subscription, for the policy.
  std::vector<OperationStatus> dropped_operations_;  // Operations, likewise.
};

}  // namespace meseta
