#include "engine/base/prefetch.hpp"
#include "engine/event/kind.hpp"
#include "engine/scheduler/driver.hpp"

namespace meseta {

void Driver::handle(const Event& event, Time now, Outbox& out) {
  switch (event.kind()) {
    case kind_of<Boot>:
      on_boot(event.as<Boot>(), now, out);
      break;
    case kind_of<Alarm>:
      on_alarm(event.as<Alarm>(), now, out);
      break;
    case kind_of<LeaderIs>:
      on_leader_is(event.as<LeaderIs>(), now, out);
      break;
    case kind_of<SessionOpened>:
      on_session_opened(event.as<SessionOpened>(), now, out);
      break;
    case kind_of<SessionClosed>:
      on_session_closed(event.as<SessionClosed>(), now, out);
      break;
    case kind_of<Stored>:
      on_stored(event.as<Stored>(), now, out);
      break;
    case kind_of<StoreFailed>:
      on_store_failed(event.as<StoreFailed>(), now, out);
      break;
    default:
      // Late messages from an earlier session are ignored.
      if (link_.is(event.session)) on_message(event, now, out);
  }
  deliver_dropped(now, out);
}

void Driver::prefetch(const Event& event, int step) const {
  if (step == 0) prefetch_lines(this, sizeof(Driver));
  if (event.kind() != kind_of<UpdateForward>) return;
  const Text& task = event.as<UpdateForward>().status.task;
  if (step == 0) task.prefetch();
  if (step > 0) policy_.prefetch(task, step);
}

void Driver::on_message(const Event& event, Time now, Outbox& out) {
  if (state_ == SubscriptionState::Storing) return deferred_messages_.push_back(event);
  switch (event.kind()) {
    case kind_of<Subscribed>:
      return on_subscribed(event.as<Subscribed>(), now, out);
    case kind_of<FrameworkError>:
      return on_framework_error(event.as<FrameworkError>(), now, out);
    default:
      if (state_ != SubscriptionState::Subscribed) return;
  }
  switch (event.kind()) {
    case kind_of<Offers>:
      return on_offers(event.as<Offers>(), now, out);
    case kind_of<Rescind>:
      return on_rescind(event.as<Rescind>(), now, out);
    case kind_of<InverseOffers>:
      return on_inverse_offers(event.as<InverseOffers>(), now, out);
    case kind_of<RescindInverse>:
      return on_rescind_inverse(event.as<RescindInverse>(), now, out);
    case kind_of<UpdateForward>:
      return on_update(event.as<UpdateForward>(), now, out);
    case kind_of<OperationUpdateForward>:
      return on_operation_update(event.as<OperationUpdateForward>(), now, out);
    case kind_of<AgentFailure>:
      return on_agent_failure(event.as<AgentFailure>(), now, out);
    case kind_of<ExecutorFailure>:
      return on_executor_failure(event.as<ExecutorFailure>(), now, out);
    case kind_of<CallsQueued>:
      return on_calls_queued(event.as<CallsQueued>(), now, out);
    case kind_of<AllotmentPreempted>:
      return on_allotment_preempted(event.as<AllotmentPreempted>(), now, out);
    case kind_of<Allotted>:
      return on_allotted(event.as<Allotted>(), now, out);
    default:
      return;
  }
}

}  // namespace meseta
