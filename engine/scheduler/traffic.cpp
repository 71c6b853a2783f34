#include <utility>

#include "engine/scheduler/driver.hpp"

namespace meseta {

void Driver::on_offers(const Offers& message, Time now, Outbox& out) {
  Calls calls(*this, now, out);
  policy_.offered(message.offers, now, calls);
}

void Driver::on_rescind(const Rescind& message, Time now, Outbox& out) {
  Calls calls(*this, now, out);
  policy_.rescinded(message.offers, now, calls);
}

void Driver::on_inverse_offers(const InverseOffers& message, Time now, Outbox& out) {
  Calls calls(*this, now, out);
  policy_.inverse_offered(message.offers, now, calls);
}

void Driver::on_rescind_inverse(const RescindInverse& message, Time now, Outbox& out) {
  Calls calls(*this, now, out);
  policy_.inverse_rescinded(message.offers, now, calls);
}

void Driver::on_agent_failure(const AgentFailure& message, Time now, Outbox& out) {
  Calls calls(*this, now, out);
  policy_.agent_failed(message.agent, now, calls);
}

void Driver::on_executor_failure(const ExecutorFailure& message, Time now, Outbox& out) {
  Calls calls(*this, now, out);
  policy_.executor_failed(message, now, calls);
}

void Driver::on_calls_queued(const CallsQueued& message, Time now, Outbox& out) {
  Calls calls(*this, now, out);
  policy_.calls_queued(message, now, calls);
}

void Driver::on_allotted(const Allotted& message, Time now, Outbox& out) {
  Calls calls(*this, now, out);
  policy_.allotted(message, now, calls);
}

void Driver::on_allotment_preempted(const AllotmentPreempted& message, Time now, Outbox& out) {
  Calls calls(*this, now, out);
  policy_.allotment_preempted(message, now, calls);
}

void Driver::on_update(const UpdateForward& message, Time now, Outbox& out) {
  const StatusUpdate& status = message.status;
  if (reconciliation_.active()) {
    reconciliation_.heard(status.task);
    if (!reconciliation_.active()) finish_reconciliation(out);
  }
  if (status.state == TaskState::Lost && !status.uuid.valid()) on_lost_task(now, out);
  deliver(status, now, out);
  // Check the subscription again, because the policy may have torn the framework down in its
  // callback.
  if (!status.uuid.valid() || state_ != SubscriptionState::Subscribed) return;
  out.send(link_.session(), Ack{.agent = status.agent, .task = status.task, .uuid = status.uuid});
}

void Driver::on_operation_update(const OperationUpdateForward& message, Time now, Outbox& out) {
  const OperationStatus& status = message.status;
  Calls calls(*this, now, out);
  policy_.operation_update(status, now, calls);
  // Check the subscription again, because the policy may have torn the framework down in its
  // callback.
  if (!status.uuid.valid() || state_ != SubscriptionState::Subscribed) return;
  out.send(link_.session(), OperationAck{status.agent, status.operation, status.uuid});
}

void Driver::deliver(const StatusUpdate& status, Time now, Outbox& out) {
  if (!pending_kills_.empty() && is_terminal(status.state)) pending_kills_.erase(status.task);
  Calls calls(*this, now, out);
  policy_.update(status, now, calls);
}

void Driver::deliver_dropped(Time now, Outbox& out) {
  if (dropped_.empty() && dropped_operations_.empty()) return;
  // The policy may react with more accept() calls, which are dropped too. Their updates are
  // delivered after the next event.
  const auto operations = std::exchange(dropped_operations_, {});
  for (const StatusUpdate& status : std::exchange(dropped_, {})) deliver(status, now, out);
  Calls calls(*this, now, out);
  for (const OperationStatus& status : operations) policy_.operation_update(status, now, calls);
}

}  // namespace meseta
