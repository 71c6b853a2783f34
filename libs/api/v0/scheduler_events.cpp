#include <optional>
#include <utility>

#include "api/codec/ids.hpp"
#include "api/codec/scheduler_event.hpp"
#include "api/v0/driver_uuid.hpp"
#include "api/v0/old_parsers.hpp"
#include "api/v0/raw_fields.hpp"
#include "api/v0/scheduler.hpp"
#include "mesos/internal/messages.pb.h"

namespace meseta::api::v0 {

namespace {

class DriverWriter {
 public:
  using V1Event = mesos::v1::scheduler::Event;

  DriverWriter(const Subscriber& subscriber, const DriverForm& form) : form_(form) {
    append_bytes(framework_, 1, known_as(subscriber.framework, subscriber.info));
  }

  [[nodiscard]] std::optional<Message> write(V1Event& event) const {
    switch (event.type()) {
      case V1Event::SUBSCRIBED:
        return registered(event.subscribed());
      case V1Event::OFFERS:
        return offers(*event.mutable_offers());
      case V1Event::RESCIND:
        return make_message("mesos.internal.RescindResourceOfferMessage", event.rescind());
      case V1Event::UPDATE:
        return update(*event.mutable_update()->mutable_status());
      case V1Event::FAILURE:
        return failure(event.failure());
      case V1Event::MESSAGE:
        return data(event.message());
      case V1Event::ERROR:
        return framework_error(event.error().message());
      default:
        return std::nullopt;
    }
  }

 private:
  static Message make_message(const char* name, const google::protobuf::MessageLite& body) {
    return {name, body.SerializePartialAsString()};
  }

  [[nodiscard]] Message registered(const V1Event::Subscribed& from) const {
    mesos::internal::TwoFields to;
    to.set_first(framework_);
    to.set_second(from.master_info().SerializePartialAsString());
    return make_message(form_.reregisters ? "mesos.internal.FrameworkReregisteredMessage"
                                          : "mesos.internal.FrameworkRegisteredMessage",
                        to);
  }

  // Returns a ResourceOffersMessage. Its field 1 has the offers, as in v1, and field 2 has one
  // agent pid per offer.
  [[nodiscard]] Message offers(V1Event::Offers& from) const {
    for (mesos::v1::Offer& offer : *from.mutable_offers()) fit(offer, form_.release);
    Message to = make_message("mesos.internal.ResourceOffersMessage", from);
    for (int i = 0; i < from.offers_size(); ++i) append_bytes(to.body, 2, form_.agent);
    return to;
  }

  // Returns a StatusUpdateMessage. A driver acknowledges the update if it has a pid or a uuid.
  // Drivers up to 0.22 require the field `uuid` even if it is empty, but drivers from 1.0 on abort
  // when they log an empty uuid.
  [[nodiscard]] Message update(mesos::v1::TaskStatus& status) const {
    fit(status, form_.release);
    mesos::internal::StatusUpdateMessage message;
    if (status.has_uuid()) {
      status.set_uuid(bytes_of(driver_uuid(uuid(status.uuid()).value_or(Uuid()))));
      message.set_pid(form_.master);
    }
    auto& to = *message.mutable_update();
    to.set_framework_id(framework_);
    if (status.has_executor_id())
      to.set_executor_id(status.executor_id().SerializePartialAsString());
    if (status.has_agent_id()) to.set_slave_id(status.agent_id().SerializePartialAsString());
    to.set_status(status.SerializePartialAsString());
    to.set_timestamp(status.timestamp());
    if (status.has_uuid() || form_.classic) to.set_uuid(status.uuid());
    return make_message("mesos.internal.StatusUpdateMessage", message);
  }

  [[nodiscard]] Message failure(const V1Event::Failure& from) const {
    if (!from.has_executor_id()) return make_message("mesos.internal.LostSlaveMessage", from);
    mesos::internal::ExitedExecutor to;
    set_ids(from, to);
    to.set_status(from.has_status() ? from.status() : -1);
    return make_message("mesos.internal.ExitedExecutorMessage", to);
  }

  [[nodiscard]] Message data(const V1Event::Message& from) const {
    mesos::internal::FrameworkData to;
    set_ids(from, to);
    to.set_data(from.data());
    return make_message("mesos.internal.ExecutorToFrameworkMessage", to);
  }

  template <class From, class To>
  void set_ids(const From& from, To& to) const {
    to.set_slave_id(from.agent_id().SerializePartialAsString());
    to.set_framework_id(framework_);
    to.set_executor_id(from.executor_id().SerializePartialAsString());
  }

  const DriverForm& form_;
  std::string framework_;  // The framework's id as a serialized FrameworkID.
};

}  // namespace

std::vector<Message> write_driver_messages(const Body& message, const Subscriber& subscriber,
                                           const DriverForm& form) {
  const DriverWriter writer(subscriber, form);
  std::vector<Message> messages;
  make_scheduler_events(message, subscriber, [&](DriverWriter::V1Event& event) {
    if (auto written = writer.write(event)) messages.push_back(*std::move(written));
  });
  return messages;
}

Message framework_error(std::string_view text) {
  Message error{"mesos.internal.FrameworkErrorMessage", {}};
  append_bytes(error.body, 2, text);
  return error;
}

}  // namespace meseta::api::v0
