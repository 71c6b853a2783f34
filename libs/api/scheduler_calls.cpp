#include <algorithm>
#include <optional>
#include <utility>

#include "api/codec/demand.hpp"
#include "api/codec/framework.hpp"
#include "api/codec/ids.hpp"
#include "api/codec/message.hpp"
#include "api/codec/numbers.hpp"
#include "api/codec/priorities.hpp"
#include "api/codec/tasks.hpp"
#include "api/scheduler.hpp"
#include "api/usual_ack.hpp"
#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

using mesos::v1::Filters;
using mesos::v1::OfferID;
using mesos::v1::scheduler::Call;
using Content = decltype(SchedulerCall::content);

std::vector<OfferId> offer_ids(const Repeated<OfferID>& from) {
  std::vector<OfferId> ids;
  for (const OfferID& id : from) ids.push_back(offer_id(id.value()));
  return ids;
}

std::vector<Text> texts(const Repeated<std::string>& from) { return {from.begin(), from.end()}; }

// Returns the duration of the filter, or std::nullopt for the default duration. An invalid duration
// also gives the default, as in Mesos.
std::optional<Duration> filter_duration(const Filters& filters) {
  if (!filters.has_refuse_seconds()) return std::nullopt;
  const auto span = duration(filters.refuse_seconds());
  return span ? std::optional(*span) : std::nullopt;
}

// Translates a SUBSCRIBE or an UPDATE_FRAMEWORK call, which have the same fields.
template <class From>
Result<Content> subscribe(const Call& call, const From& from, const std::string& field,
                          EventFormat& format) {
  const auto& info = from.framework_info();
  if (info.id().value() != call.framework_id().value()) {
    return refuse("framework_id: expected '" + info.id().value() + "', as in " + field +
                  ".framework_info.id, not '" + call.framework_id().value() + "'");
  }
  auto read = framework_info(info, from.offer_constraints());
  if (!read) return refuse(field + ".framework_info." + read.error().message);
  format.multi_role = multi_role(info);
  format.refined = read->capabilities.reservation_refinement;
  format.supports_killing = supports_killing(info);
  const FrameworkId id = framework_id(info.id().value());
  if (to_string(id) != info.id().value()) read->id = Text(info.id().value());
  return Subscribe{.framework = id,
                   .info = make_ref(*std::move(read)),
                   .suppressed_roles = texts(from.suppressed_roles())};
}

Result<Content> accept(const Call& call, const DefaultsOf& defaults_of,
                       std::vector<OperationStatus>& refused) {
  const Call::Accept& from = call.accept();
  const FrameworkId framework = framework_id(call.framework_id().value());
  auto operations = read_operations(from.operations(), defaults_of(framework));
  if (!operations) return refuse("accept." + operations.error().message);
  refused = std::move(operations->refused);
  return Accept{offer_ids(from.offer_ids()), std::move(operations->valid),
                filter_duration(from.filters())};
}

Result<Content> acknowledge(const Call::Acknowledge& from) {
  const auto id = uuid(from.uuid());
  if (!id) return refuse("acknowledge.uuid: " + id.error().message);
  return Ack{agent_id(from.agent_id().value()), Text(from.task_id().value()), *id};
}

Result<Content> acknowledge_operation(const Call::AcknowledgeOperationStatus& from) {
  const auto id = uuid(from.uuid());
  if (!id) return refuse("acknowledge_operation_status.uuid: " + id.error().message);
  if (!from.has_agent_id()) return refuse("acknowledge_operation_status.agent_id: missing");
  return OperationAck{agent_id(from.agent_id().value()), Text(from.operation_id().value()), *id};
}

// Translates the agent id of a call whose answer repeats that id. An id that no master can have
// assigned becomes a placeholder, and its text is recorded in `read`.
AgentId claimed_agent(const std::string& text, SchedulerCall& read) {
  const AgentId id = agent_id(text);
  if (id.valid() || text.empty()) return id;
  read.foreign_agents.push_back(text);
  return ForeignAgentIds::placeholder(text);
}

Reconcile reconcile(const Call::Reconcile& from, SchedulerCall& read) {
  Reconcile call;
  for (const auto& task : from.tasks()) {
    call.tasks.push_back(
        {Text(task.task_id().value()), claimed_agent(task.agent_id().value(), read)});
  }
  return call;
}

ReconcileOperations reconcile_operations(const Call::ReconcileOperations& from,
                                         SchedulerCall& read) {
  ReconcileOperations call;
  for (const auto& operation : from.operations()) {
    call.operations.push_back({Text(operation.operation_id().value()),
                               claimed_agent(operation.agent_id().value(), read)});
  }
  return call;
}

Kill kill(const Call::Kill& from, SchedulerCall& read) {
  Kill call{Text(from.task_id().value()), claimed_agent(from.agent_id().value(), read)};
  if (from.kill_policy().has_grace_period()) {
    call.grace =
        Duration{std::max<std::int64_t>(0, from.kill_policy().grace_period().nanoseconds())};
  }
  return call;
}

Result<Content> request(const Call::Request& from) {
  if (from.has_services()) {
    DeclareServices call;
    for (const Call::Request::Service& one : from.services().services()) {
      call.services.push_back(
          {Text(one.name()), one.instances(), one.at_least(), one.keeps_room()});
    }
    return call;
  }
  if (!from.has_demand()) return NoEffect{};
  auto demand = role_demand(from.demand());
  if (!demand) return refuse("request.demand." + demand.error().message);
  return RequestOffers{*std::move(demand)};
}

ShutdownExecutor shutdown_executor(const Call::Shutdown& from) {
  return {{}, agent_id(from.agent_id().value()), Text(from.executor_id().value())};
}

Result<Content> call_content(const Call& call, const DefaultsOf& defaults_of, SchedulerCall& read) {
  const auto needs = [](bool there, const char* field, auto&& translated) -> Result<Content> {
    if (!there) return refuse(std::string(field) + ": missing");
    return translated();
  };
  switch (call.type()) {
    case Call::SUBSCRIBE:
      return needs(call.has_subscribe(), "subscribe",
                   [&] { return subscribe(call, call.subscribe(), "subscribe", read.format); });
    case Call::UPDATE_FRAMEWORK:
      return needs(call.has_update_framework(), "update_framework", [&] {
        return subscribe(call, call.update_framework(), "update_framework", read.format);
      });
    case Call::TEARDOWN:
      return Teardown{};
    case Call::ACCEPT:
      return needs(call.has_accept(), "accept",
                   [&] { return accept(call, defaults_of, read.refused); });
    case Call::DECLINE:
      return needs(call.has_decline(), "decline", [&] {
        return Decline{offer_ids(call.decline().offer_ids()),
                       filter_duration(call.decline().filters())};
      });
    case Call::ACCEPT_INVERSE_OFFERS:
      return needs(call.has_accept_inverse_offers(), "accept_inverse_offers", [&] {
        const auto& from = call.accept_inverse_offers();
        return AcceptInverse{offer_ids(from.inverse_offer_ids()), filter_duration(from.filters())};
      });
    case Call::DECLINE_INVERSE_OFFERS:
      return needs(call.has_decline_inverse_offers(), "decline_inverse_offers", [&] {
        const auto& from = call.decline_inverse_offers();
        return DeclineInverse{offer_ids(from.inverse_offer_ids()), filter_duration(from.filters())};
      });
    case Call::REVIVE:
      return Revive{texts(call.revive().roles())};
    case Call::SUPPRESS:
      return Suppress{texts(call.suppress().roles())};
    case Call::KILL:
      return needs(call.has_kill(), "kill", [&] { return kill(call.kill(), read); });
    case Call::ACKNOWLEDGE:
      return needs(call.has_acknowledge(), "acknowledge",
                   [&] { return acknowledge(call.acknowledge()); });
    case Call::ACKNOWLEDGE_OPERATION_STATUS:
      return needs(call.has_acknowledge_operation_status(), "acknowledge_operation_status",
                   [&] { return acknowledge_operation(call.acknowledge_operation_status()); });
    case Call::RECONCILE:
      return needs(call.has_reconcile(), "reconcile",
                   [&] { return reconcile(call.reconcile(), read); });
    case Call::RECONCILE_OPERATIONS:
      return needs(call.has_reconcile_operations(), "reconcile_operations",
                   [&] { return reconcile_operations(call.reconcile_operations(), read); });
    case Call::SHUTDOWN:
      return needs(call.has_shutdown(), "shutdown",
                   [&] { return shutdown_executor(call.shutdown()); });
    case Call::MESSAGE:
      return needs(call.has_message(), "message", [&] {
        return MessageToExecutor{{},
                                 agent_id(call.message().agent_id().value()),
                                 Text(call.message().executor_id().value()),
                                 Text(call.message().data())};
      });
    case Call::REQUEST:
      return request(call.request());
    case Call::UNKNOWN:
      break;
  }
  return refuse("type: missing or unknown; expected a call such as SUBSCRIBE");
}

}  // namespace

Result<SchedulerCall> read_scheduler_call(std::string_view body, Encoding encoding,
                                          const DefaultsOf& defaults_of) {
  if (encoding == Encoding::Json) {
    if (auto usual = read_ack_fast(body)) return *std::move(usual);
  }
  ArenaMessage<Call> message;
  Call& call = *message;
  TRY(parse(body, encoding, call));
  SchedulerCall read;
  auto translated = call_content(call, defaults_of, read);
  TRY(translated);
  read.content = *std::move(translated);
  read.has_framework = call.has_framework_id();
  read.is_update = call.type() == Call::UPDATE_FRAMEWORK;
  read.framework = framework_id(call.framework_id().value());
  if (!read.has_framework && (read.is_update || !std::holds_alternative<Subscribe>(read.content))) {
    return refuse("framework_id: missing");
  }
  return read;
}

bool is_refused_subscription(std::string_view body, Encoding encoding) {
  ArenaMessage<Call> message;
  Call& call = *message;
  if (!parse(body, encoding, call) || call.type() != Call::SUBSCRIBE) return false;
  const auto& info = call.subscribe().framework_info();
  return info.id().value() == call.framework_id().value() && priority_of(info).has_value() &&
         !framework_info(info, {}).has_value();
}

}  // namespace meseta::api
