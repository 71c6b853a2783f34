// This file has the part of SchedulerSession that turns the master's events into callbacks.
#include <algorithm>
#include <utility>
#include <vector>

#include "libmesos/drivers/scheduler_session.hpp"
#include "libmesos/drivers/subscriber.hpp"

namespace meseta::libmesos {

namespace {

// Returns how long the master may be silent before the subscription counts as lost. The limit is as
// long as five heartbeats, because losing the subscription can cause the framework to be removed.
Duration silence_max(double heartbeat_seconds) {
  return seconds(static_cast<std::int64_t>(std::clamp(5 * heartbeat_seconds, 5.0, 86'400.0)));
}

}  // namespace

void SchedulerSession::receive(const std::string& record, Subscriber& subscriber) {
  life_->wait_for_room();
  google::protobuf::Arena arena;
  Event& event = *google::protobuf::Arena::CreateMessage<Event>(&arena);
  const bool valid = event.ParsePartialFromString(record);
  std::unique_lock lock(mutex_);
  if (!valid) {
    warn("the master sent an event that is not a valid protobuf message");
    return stream_->close();
  }
  switch (event.type()) {
    case Event::SUBSCRIBED:
      if (!connected_) on_subscribed(event.subscribed(), subscriber);
      break;
    case Event::OFFERS:
      on_offers(event.offers());
      break;
    case Event::RESCIND:
      offers_.erase(event.rescind().offer_id().value());
      notify_rescinded(event.rescind().offer_id().value());
      break;
    case Event::UPDATE:
      notify_update(*event.mutable_update()->mutable_status());
      break;
    case Event::MESSAGE:
      life_->post(
          [&to = listener_, message = event.message()] {
            to.framework_message(message.executor_id().SerializePartialAsString(),
                                 message.agent_id().SerializePartialAsString(), message.data());
          },
          record.size());
      break;
    case Event::FAILURE:
      on_failure(event.failure());
      break;
    case Event::ERROR:
      received_error_ = true;
      stream_->close();
      fail(event.error().message());
      break;
    default:  // v0 has no callbacks for heartbeats, inverse offers or operation status updates.
      break;
  }
  lock.unlock();
  // Offers that were in flight can still arrive after the driver was aborted, and must be declined.
  if (status() == DriverStatus::Aborted) deactivate();
}

void SchedulerSession::on_subscribed(const Event::Subscribed& event, Subscriber& subscriber) {
  connected_ = true;
  subscriber.confirm(event.framework_id().value());
  if (event.heartbeat_interval_seconds() > 0) {
    stream_->set_timeout(silence_max(event.heartbeat_interval_seconds()));
  }
  for (Call& call : settings_.on_subscribed(event.framework_id())) send(call);
  warnings_.clear();
  log_line("framework " + event.framework_id().value() + " has subscribed at " +
           subscriber.address());
  for (const std::string& id : std::exchange(offers_, {})) notify_rescinded(id);
  life_->post([&to = listener_, again = std::exchange(registered_, true),
               id = event.framework_id().SerializePartialAsString(),
               master = event.master_info().SerializePartialAsString()] {
    again ? to.reregistered(master) : to.registered(id, master);
  });
}

void SchedulerSession::on_offers(const Event::Offers& event) {
  if (event.offers().empty()) return;
  std::vector<std::string> offers;
  std::size_t bytes = 0;
  for (const mesos::v1::Offer& offer : event.offers()) {
    offers_.insert(offer.id().value());
    bytes += offers.emplace_back(offer.SerializePartialAsString()).size();
  }
  life_->post([&to = listener_, offers = std::move(offers)] { to.resource_offers(offers); }, bytes);
}

void SchedulerSession::on_failure(const Event::Failure& event) {
  if (!event.has_agent_id()) return;
  life_->post([&to = listener_, event] {
    const std::string agent = event.agent_id().SerializePartialAsString();
    if (!event.has_executor_id()) return to.agent_lost(agent);
    to.executor_lost(event.executor_id().SerializePartialAsString(), agent,
                     event.has_status() ? event.status() : -1);
  });
}

void SchedulerSession::notify_rescinded(const std::string& offer) {
  mesos::v1::OfferID id;
  id.set_value(offer);
  life_->post([&to = listener_, bytes = id.SerializeAsString()] { to.offer_rescinded(bytes); });
}

void SchedulerSession::notify_update(TaskStatus& status) {
  if (status.state() > options_.task_state_max) {
    const bool runs = status.state() == mesos::v1::TASK_KILLING;
    status.set_state(runs ? mesos::v1::TASK_RUNNING : mesos::v1::TASK_LOST);
  }
  if (status.uuid().empty()) status.clear_uuid();
  Call call = options_.implicit_acknowledgements ? acknowledgement_of(status) : Call();
  std::string bytes = status.SerializePartialAsString();
  const std::size_t size = sizeof(Call) + 2 * bytes.size();
  life_->post(
      [self = shared_from_this(), bytes = std::move(bytes), call = std::move(call)]() mutable {
        self->listener_.status_update(bytes);
        if (call.has_type()) self->submit(call);
      },
      size);
}

}  // namespace meseta::libmesos
