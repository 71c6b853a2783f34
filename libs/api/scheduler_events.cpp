#include <charconv>
#include <utility>

#include "api/codec/descriptions.hpp"
#include "api/codec/ids.hpp"
#include "api/codec/message.hpp"
#include "api/codec/scheduler_event.hpp"
#include "api/codec/tasks.hpp"
#include "api/scheduler.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;
using wire::scheduler::Event;

// Writes the URL of the agent's HTTP endpoints. Clients get the agent's address from this URL.
void write_url(const AgentInfo& agent, std::uint32_t number, wire::URL& to) {
  to.set_scheme("http");
  to.mutable_address()->set_hostname(agent.hostname.str());
  if (!agent.ip.empty()) to.mutable_address()->set_ip(agent.ip.str());
  const std::string_view digits = agent.port.view();
  std::int32_t port = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), port);
  to.mutable_address()->set_port(port);
  to.set_path("/slave(" + std::to_string(number) + ")");
}

class EventWriter {
 public:
  EventWriter(const Subscriber& subscriber, const TakeSchedulerEvent& take)
      : subscriber_(subscriber), take_(take) {}

  template <class Message>
  void write(const Body& body) {
    if (body.is<Message>()) add_events(body.as<Message>());
  }

 private:
  template <class Fill>
  void add(Event::Type type, Fill&& fill) {
    ArenaMessage<Event> event;
    event->set_type(type);
    fill(*event);
    take_(*event);
  }

  [[nodiscard]] ResourceForm form(const Text& role) const {
    return {.role = subscriber_.format.multi_role ? role : Text(),
            .refined = subscriber_.format.refined};
  }

  void add_events(const Subscribed& message) {
    add(Event::SUBSCRIBED, [&](Event& event) {
      auto& subscribed = *event.mutable_subscribed();
      subscribed.mutable_framework_id()->set_value(known_as(message.framework, subscriber_.info));
      subscribed.set_heartbeat_interval_seconds(
          static_cast<double>(subscriber_.heartbeat_interval.ns) / 1e9);
      write_master(*subscriber_.master, *subscribed.mutable_master_info());
    });
  }

  void add_events(const Offers& message) {
    add(Event::OFFERS, [&](Event& event) {
      for (const Offer& offer : message.offers) {
        write_offer(offer, *event.mutable_offers()->add_offers());
      }
    });
  }

  void write_offer(const Offer& from, wire::Offer& to) const {
    write_offer_fields(known_as(subscriber_.framework, subscriber_.info), from, to);
    const OfferedAgent agent = subscriber_.describe == nullptr
                                   ? OfferedAgent()
                                   : (*subscriber_.describe)(subscriber_.framework, from.agent);
    write_url(*from.info, agent.number, *to.mutable_url());
    for (const Text& executor : agent.executors) to.add_executor_ids()->set_value(executor.str());
    auto& resources = *to.mutable_resources();
    api::write(from.resources, form(from.role), resources);
    // Ephemeral ports are not offered, because the agent assigns them itself.
    for (int i = resources.size(); i-- > 0;) {
      if (resources[i].name() == "ephemeral_ports") resources.DeleteSubrange(i, 1);
    }
    if (subscriber_.format.multi_role) to.mutable_allocation_info()->set_role(from.role.str());
    if (!from.shape.empty()) to.set_shape(from.shape.str());
  }

  void add_events(const Rescind& message) {
    for (const OfferId id : message.offers) {
      add(Event::RESCIND, [&](Event& event) {
        event.mutable_rescind()->mutable_offer_id()->set_value(to_string(id));
      });
    }
  }

  void add_events(const InverseOffers& message) {
    add(Event::INVERSE_OFFERS, [&](Event& event) {
      for (const InverseOffer& from : message.offers) {
        auto& to = *event.mutable_inverse_offers()->add_inverse_offers();
        write_inverse_offer(known_as(subscriber_.framework, subscriber_.info), from, to);
      }
    });
  }

  void add_events(const RescindInverse& message) {
    for (const OfferId id : message.offers) {
      add(Event::RESCIND_INVERSE_OFFER, [&](Event& event) {
        event.mutable_rescind_inverse_offer()->mutable_inverse_offer_id()->set_value(to_string(id));
      });
    }
  }

  template <class Status>
  void restore_agent_id(AgentId agent, Status& to) const {
    if (!ForeignAgentIds::is_placeholder(agent)) return;
    const ForeignAgentIds* const known = subscriber_.foreign_agents;
    const std::string text = known == nullptr ? "" : known->text_of(agent);
    to.clear_agent_id();
    if (!text.empty()) to.mutable_agent_id()->set_value(text);
  }

  void add_events(const UpdateForward& message) {
    add(Event::UPDATE, [&](Event& event) {
      auto& status = *event.mutable_update()->mutable_status();
      api::write(message.status, status);
      restore_agent_id(message.status.agent, status);
    });
  }

  void add_events(const OperationUpdateForward& message) {
    add(Event::UPDATE_OPERATION_STATUS, [&](Event& event) {
      auto& status = *event.mutable_update_operation_status()->mutable_status();
      api::write(message.status, form({}), status);
      restore_agent_id(message.status.agent, status);
    });
  }

  void add_events(const AgentFailure& message) {
    add(Event::FAILURE, [&](Event& event) {
      event.mutable_failure()->mutable_agent_id()->set_value(to_string(message.agent));
    });
  }

  void add_events(const ExecutorFailure& message) {
    add(Event::FAILURE, [&](Event& event) {
      auto& failure = *event.mutable_failure();
      failure.mutable_agent_id()->set_value(to_string(message.agent));
      failure.mutable_executor_id()->set_value(message.executor.str());
      if (message.status) failure.set_status(*message.status);
    });
  }

  void add_events(const MessageToFramework& message) {
    add(Event::MESSAGE, [&](Event& event) {
      auto& to = *event.mutable_message();
      to.mutable_agent_id()->set_value(to_string(message.agent));
      to.mutable_executor_id()->set_value(message.executor.str());
      to.set_data(message.data.str());
    });
  }

  void add_events(const FrameworkError& message) {
    add(Event::ERROR,
        [&](Event& event) { event.mutable_error()->set_message(message.message.str()); });
  }

  const Subscriber& subscriber_;
  const TakeSchedulerEvent& take_;
};

template <class... Messages>
void write_events_of(const Body& body, EventWriter writer) {
  (writer.write<Messages>(body), ...);
}

}  // namespace

void make_scheduler_events(const Body& message, const Subscriber& subscriber,
                           const TakeSchedulerEvent& take) {
  write_events_of<Subscribed, Offers, Rescind, InverseOffers, RescindInverse, UpdateForward,
                  OperationUpdateForward, AgentFailure, ExecutorFailure, MessageToFramework,
                  FrameworkError>(message, EventWriter(subscriber, take));
}

std::vector<std::string> write_scheduler_events(const Body& message, const Subscriber& subscriber) {
  std::vector<std::string> events;
  make_scheduler_events(message, subscriber, [&](const Event& event) {
    events.push_back(serialize(event, subscriber.format.encoding));
  });
  return events;
}

std::string write_error(const std::string& message, Encoding encoding) {
  Event event;
  event.set_type(Event::ERROR);
  event.mutable_error()->set_message(message);
  return serialize(event, encoding);
}

std::string write_heartbeat(Encoding encoding) {
  Event event;
  event.set_type(Event::HEARTBEAT);
  return serialize(event, encoding);
}

}  // namespace meseta::api
