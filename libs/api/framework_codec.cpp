#include "api/framework_codec.hpp"

#include <utility>

#include "api/codec/demand.hpp"
#include "api/codec/message.hpp"
#include "api/codec/numbers.hpp"
#include "api/codec/priorities.hpp"
#include "api/codec/resources.hpp"
#include "api/usual_ack.hpp"
#include "engine/base/try.hpp"
#include "engine/event/calls.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"
#include "services/report/agent_remarks.hpp"

namespace meseta::api {

namespace {

using WireCall = mesos::v1::scheduler::Call;
using WireEvent = mesos::v1::scheduler::Event;

constexpr const char* kMarkerTask = "meseta-pacing-mark";
// The nonexistent agent that the marker call names. The id has the format of a real agent id,
// because for other ids a master does not answer while any agent may still reregister.
constexpr AgentId kMarkerAgent{.epoch = 1, .number = UINT32_MAX};
// The maximum number of inverse offers that are remembered per agent.
constexpr std::size_t kInverseOffersMax = 8;

template <class Id>
Id hashed_id(std::string_view text) {
  constexpr std::uint64_t kValid = std::uint64_t{1} << 63U;
  return Id::from_word(Text(text).hash() | kValid);
}

double in_seconds(Duration span) { return seconds_of(Time{span.ns}); }

// Converts an attribute. An attribute of type ranges or set keeps its name, but loses its value.
Attribute attribute_of(const mesos::v1::Attribute& from) {
  Attribute attribute{.name = Text(from.name()), .text = Text(from.text().value())};
  if (const auto amount = quantity(from.scalar().value()); from.has_scalar() && amount) {
    attribute.kind = AttributeKind::Scalar;
    attribute.scalar = *amount;
  }
  return attribute;
}

Ref<AgentInfo> agent_of(const mesos::v1::Offer& from) {
  AgentInfo agent{.hostname = Text(from.hostname())};
  const std::string& ip = from.url().address().ip();
  if (ip != "0.0.0.0" && ip != "::") agent.ip = Text(ip);
  for (const auto& attribute : from.attributes()) {
    agent.attributes.list.push_back(attribute_of(attribute));
  }
  if (const auto& domain = from.domain().fault_domain(); from.domain().has_fault_domain()) {
    agent.domain = Text(domain.region().name() + "/" + domain.zone().name());
  }
  return make_ref(std::move(agent));
}

void write_supervision(const Supervision& from, mesos::v1::TaskInfo& to) {
  if (from.completion_max > Duration{}) {
    to.mutable_max_completion_time()->set_nanoseconds(from.completion_max.ns);
  }
  if (from.status.kind != CheckKind::None) {
    mesos::v1::CheckInfo& check = *to.mutable_check();
    check.set_delay_seconds(in_seconds(from.status.delay));
    check.set_interval_seconds(in_seconds(from.status.interval));
    check.set_timeout_seconds(in_seconds(from.status.timeout));
  }
  if (from.health.kind == CheckKind::None) return;
  mesos::v1::HealthCheck& health = *to.mutable_health_check();
  health.set_delay_seconds(in_seconds(from.health.delay));
  health.set_interval_seconds(in_seconds(from.health.interval));
  health.set_timeout_seconds(in_seconds(from.health.timeout));
  health.set_grace_period_seconds(in_seconds(from.health_grace));
  health.set_consecutive_failures(from.failures_max);
}

}  // namespace

class FrameworkCodec::Reader {
 public:
  explicit Reader(FrameworkCodec& codec) : codec_(codec) {}

  Result<Message> read(const WireEvent& event) {
    switch (event.type()) {
      case WireEvent::SUBSCRIBED:
        codec_.framework_ = event.subscribed().framework_id().value();
        return Subscribed{id_of(codec_.framework_)};
      case WireEvent::OFFERS:
        return offers(event.offers());
      case WireEvent::RESCIND: {
        const auto id = hashed_id<OfferId>(event.rescind().offer_id().value());
        codec_.offers_.erase(id);
        return Rescind{{id}};
      }
      case WireEvent::UPDATE:
        return update(event.update().status());
      case WireEvent::UPDATE_OPERATION_STATUS:
        return operation_update(event.update_operation_status().status());
      case WireEvent::INVERSE_OFFERS:
        return inverse_offers(event.inverse_offers());
      case WireEvent::RESCIND_INVERSE_OFFER: {
        const auto id =
            hashed_id<OfferId>(event.rescind_inverse_offer().inverse_offer_id().value());
        codec_.inverse_offers_.erase(id);
        return RescindInverse{{id}};
      }
      case WireEvent::FAILURE:
        if (event.failure().has_executor_id()) return Message();
        return AgentFailure{agent_id_of(event.failure().agent_id().value())};
      case WireEvent::MESSAGE:
        return MessageToFramework{
            id_of(codec_.framework_), agent_id_of(event.message().agent_id().value()),
            Text(event.message().executor_id().value()), Text(event.message().data())};
      case WireEvent::ERROR:
        return FrameworkError{Text(event.error().message())};
      default:
        return Message();
    }
  }

 private:
  template <class Id>
  static Id remember(std::map<Id, std::string>& texts, const std::string& text) {
    if (text.empty()) return {};
    return texts.emplace(hashed_id<Id>(text), text).first->first;
  }

  Uuid remember_uuid(const std::string& bytes) {
    if (bytes.empty()) return {};
    const Digest digest = Text(bytes).digest();
    return codec_.uuids_.emplace(Uuid{digest.high(), digest.low() | 1U}, bytes).first->first;
  }

  Message inverse_offers(const WireEvent::InverseOffers& from) {
    InverseOffers translated;
    for (const mesos::v1::InverseOffer& offer : from.inverse_offers()) {
      const mesos::v1::Unavailability& away = offer.unavailability();
      translated.offers.push_back(
          {.id = remember(codec_.inverse_offers_, offer.id().value()),
           .agent = remember(codec_.agents_, offer.agent_id().value()),
           .unavailability = {{away.start().nanoseconds()}, {away.duration().nanoseconds()}},
           .drains = offer.drains()});
      std::vector<OfferId>& latest = codec_.latest_inverse_[translated.offers.back().agent];
      std::erase_if(latest, [&](OfferId id) {
        return id == translated.offers.back().id || !codec_.inverse_offers_.contains(id);
      });
      latest.push_back(translated.offers.back().id);
      if (latest.size() > kInverseOffersMax) codec_.inverse_offers_.erase(latest.front());
    }
    return translated;
  }

  Message operation_update(const mesos::v1::OperationStatus& from) {
    return OperationUpdateForward{
        {.framework = id_of(codec_.framework_),
         .agent = remember(codec_.agents_, from.agent_id().value()),
         .operation = Text(from.operation_id().value()),
         .uuid = remember_uuid(from.uuid().value()),
         .state = static_cast<OperationState>(from.state()),
         .converted = resources(from.converted_resources()).value_or(Resources()),
         .message = Text(from.message())}};
  }

  Message offers(const WireEvent::Offers& from) {
    Offers translated;
    for (const mesos::v1::Offer& offer : from.offers()) {
      translated.offers.push_back({.id = remember(codec_.offers_, offer.id().value()),
                                   .agent = remember(codec_.agents_, offer.agent_id().value()),
                                   .info = agent_of(offer),
                                   .role = Text(offer.allocation_info().role()),
                                   // Resources that cannot be parsed become empty, so the offer is
                                   // useless and gets declined.
                                   .resources = resources(offer.resources()).value_or(Resources()),
                                   .shape = Text(offer.shape())});
      if (!offer.has_unavailability()) continue;
      translated.offers.back().unavailability.start = {
          offer.unavailability().start().nanoseconds()};
      translated.offers.back().unavailability.duration = {
          offer.unavailability().duration().nanoseconds()};
    }
    return translated;
  }

  Message update(const mesos::v1::TaskStatus& from) {
    const auto state = static_cast<TaskState>(from.state());
    StatusUpdate status{.framework = id_of(codec_.framework_),
                        .agent = remember(codec_.agents_, from.agent_id().value()),
                        .task = Text(from.task_id().value()),
                        .state = state,
                        .latest_state = state,
                        .source = static_cast<StatusSource>(from.source()),
                        .message = Text(from.message())};
    if (from.has_reason()) status.reason = static_cast<StatusReason>(from.reason());
    StatusDetails details;
    if (from.has_healthy()) details.healthy = from.healthy();
    if (const auto& tcp = from.check_status().tcp(); tcp.has_succeeded())
      details.check = {CheckKind::Tcp, tcp.succeeded() ? 1 : 0};
    const auto label = [&](std::string_view key) -> std::string_view {
      const auto& all = from.labels().labels();
      const auto found =
          std::find_if(all.begin(), all.end(), [&](auto& one) { return one.key() == key; });
      return found == all.end() ? std::string_view() : found->value();
    };
    if (const auto warning = label(services::kWarningLabel), cause = label(services::kCauseLabel);
        !warning.empty() || !cause.empty())
      details.data = services::encode_remarks(warning, cause);
    if (details != StatusDetails()) status.details = make_ref(std::move(details));
    status.uuid = remember_uuid(from.uuid());
    return UpdateForward{std::move(status)};
  }

  FrameworkCodec& codec_;
};

class FrameworkCodec::Writer {
 public:
  Writer(FrameworkCodec& codec, WireCall& call) : codec_(codec), call_(call) {}

  // Translates `message` into the call. Returns false if there is nothing to send.
  bool write(const Body& message) {
    if (!codec_.framework_.empty()) call_.mutable_framework_id()->set_value(codec_.framework_);
    if (message.is<Subscribe>()) return subscribe(message.as<Subscribe>());
    if (message.is<Accept>()) return accept(message.as<Accept>());
    if (message.is<Decline>()) return decline(message.as<Decline>());
    if (message.is<Kill>()) return kill(message.as<Kill>());
    if (message.is<Ack>()) return acknowledge(message.as<Ack>());
    if (message.is<OperationAck>()) return acknowledge(message.as<OperationAck>());
    if (message.is<AcceptInverse>()) return accept(message.as<AcceptInverse>());
    if (message.is<MessageToExecutor>()) return message_executor(message.as<MessageToExecutor>());
    if (message.is<Reconcile>()) return reconcile(message.as<Reconcile>());
    if (message.is<RequestOffers>()) {
      api::write(message.as<RequestOffers>().demand, *call_.mutable_request()->mutable_demand());
      return set_type(WireCall::REQUEST);
    }
    if (message.is<DeclareServices>()) return declare(message.as<DeclareServices>());
    if (message.is<Revive>()) return with_roles(message.as<Revive>(), *call_.mutable_revive());
    if (message.is<Suppress>()) {
      return with_roles(message.as<Suppress>(), *call_.mutable_suppress());
    }
    return message.is<Teardown>() && set_type(WireCall::TEARDOWN);
  }

 private:
  using WireOperation = mesos::v1::Offer::Operation;

  bool set_type(WireCall::Type type) {
    call_.set_type(type);
    return true;
  }

  template <class From, class To>
  bool with_roles(const From& from, To& to) {
    for (const Text& role : from.roles) to.add_roles(role.str());
    return set_type(std::is_same_v<From, Revive> ? WireCall::REVIVE : WireCall::SUPPRESS);
  }

  template <class To>
  void set_task_ids(const Text& task, AgentId agent, To& to) const {
    to.mutable_task_id()->set_value(task.str());
    const auto known = codec_.agents_.find(agent);
    if (known != codec_.agents_.end()) to.mutable_agent_id()->set_value(known->second);
  }

  template <class From, class To>
  void answer_offers(const From& from, To& to) {
    for (const OfferId id : from.offers) {
      const auto known = codec_.offers_.extract(id);
      if (known) to.add_offer_ids()->set_value(known.mapped());
    }
    if (from.refuse) to.mutable_filters()->set_refuse_seconds(in_seconds(*from.refuse));
  }

  bool subscribe(const Subscribe& from) {
    using Capability = mesos::v1::FrameworkInfo::Capability;
    const FrameworkInfo& info = *from.info;
    mesos::v1::FrameworkInfo& to = *call_.mutable_subscribe()->mutable_framework_info();
    if (call_.has_framework_id()) *to.mutable_id() = call_.framework_id();
    to.set_name(info.name.str());
    to.set_user(info.user.str());
    if (!info.principal.empty()) to.set_principal(info.principal.str());
    to.set_failover_timeout(in_seconds(info.failover_timeout));
    to.set_checkpoint(info.checkpoint);
    if (info.priority) to.set_priority(*info.priority);
    for (const Text& role : info.roles) to.add_roles(role.str());
    for (const auto& [capability, has] :
         {std::pair{Capability::MULTI_ROLE, true},
          // Without this capability, the master would acknowledge TASK_KILLING updates itself, in
          // calls that the scheduler cannot pace.
          {Capability::TASK_KILLING_STATE, true},
          {Capability::RESERVATION_REFINEMENT, info.capabilities.reservation_refinement},
          {Capability::PARTITION_AWARE, info.partition_aware},
          {Capability::GPU_RESOURCES, info.capabilities.gpu_resources},
          {Capability::REVOCABLE_RESOURCES, info.capabilities.revocable_resources},
          {Capability::SHARED_RESOURCES, info.capabilities.shared_resources},
          {Capability::REGION_AWARE, info.capabilities.region_aware}}) {
      if (has) to.add_capabilities()->set_type(capability);
    }
    for (const Text& role : from.suppressed_roles) {
      call_.mutable_subscribe()->add_suppressed_roles(role.str());
    }
    return set_type(WireCall::SUBSCRIBE);
  }

  void write_task(const TaskInfo& task, mesos::v1::TaskInfo& to) const {
    static_cast<void>(to.ParsePartialFromString(task.payload.str()));
    set_task_ids(task.name, task.agent, to);
    if (!to.has_name()) to.set_name(task.name.str());
    write_priorities(task, to);
    if (!task.resources) return;
    api::write(*task.resources, {.role = task.role, .refined = true}, *to.mutable_resources());
    to.mutable_kill_policy()->mutable_grace_period()->set_nanoseconds(task.kill_grace.ns);
    if (task.supervision) write_supervision(*task.supervision, to);
  }

  void write_group(const Operation::LaunchGroup& from, WireOperation::LaunchGroup& to) const {
    mesos::v1::ExecutorInfo& executor = *to.mutable_executor();
    static_cast<void>(executor.ParsePartialFromString(from.executor->payload.str()));
    executor.set_type(mesos::v1::ExecutorInfo::DEFAULT);
    executor.mutable_executor_id()->set_value(from.executor->name.str());
    executor.mutable_framework_id()->set_value(codec_.framework_);
    const Text role = from.tasks.empty() ? Text() : from.tasks.front()->role;
    api::write(from.executor->resources, {.role = role, .refined = true},
               *executor.mutable_resources());
    auto& group = *to.mutable_task_group();
    for (const Ref<TaskInfo>& task : from.tasks) write_task(*task, *group.add_tasks());
  }

  // The resources are written without an allocation role, because the master adds the offer's role
  // to such resources.
  void write_operation(const Operation& from, WireOperation& to) const {
    const ResourceForm form{.refined = true};
    if (!from.id.empty()) to.mutable_id()->set_value(from.id.str());
    if (const auto* const launch = std::get_if<Operation::Launch>(&from.content)) {
      to.set_type(WireOperation::LAUNCH);
      auto& tasks = *to.mutable_launch();
      for (const Ref<TaskInfo>& task : launch->tasks) write_task(*task, *tasks.add_task_infos());
    } else if (const auto* const group = std::get_if<Operation::LaunchGroup>(&from.content)) {
      to.set_type(WireOperation::LAUNCH_GROUP);
      write_group(*group, *to.mutable_launch_group());
    } else if (const auto* const reserve = std::get_if<Operation::Reserve>(&from.content)) {
      to.set_type(WireOperation::RESERVE);
      api::write(reserve->source, form, *to.mutable_reserve()->mutable_source());
      api::write(reserve->resources, form, *to.mutable_reserve()->mutable_resources());
    } else if (const auto* const unreserve = std::get_if<Operation::Unreserve>(&from.content)) {
      to.set_type(WireOperation::UNRESERVE);
      api::write(unreserve->resources, form, *to.mutable_unreserve()->mutable_resources());
    } else if (const auto* const create = std::get_if<Operation::Create>(&from.content)) {
      to.set_type(WireOperation::CREATE);
      api::write(create->volumes, form, *to.mutable_create()->mutable_volumes());
    } else if (const auto* const destroy = std::get_if<Operation::Destroy>(&from.content)) {
      to.set_type(WireOperation::DESTROY);
      api::write(destroy->volumes, form, *to.mutable_destroy()->mutable_volumes());
    } else if (const auto* const grow = std::get_if<Operation::GrowVolume>(&from.content)) {
      to.set_type(WireOperation::GROW_VOLUME);
      google::protobuf::RepeatedPtrField<mesos::v1::Resource> both;
      api::write(grow->volume, form, both);
      api::write(grow->addition, form, both);
      *to.mutable_grow_volume()->mutable_volume() = both[0];
      *to.mutable_grow_volume()->mutable_addition() = both[1];
    }
  }

  bool accept(const Accept& from) {
    answer_offers(from, *call_.mutable_accept());
    for (const Operation& operation : from.operations) {
      write_operation(operation, *call_.mutable_accept()->add_operations());
    }
    return set_type(WireCall::ACCEPT);
  }

  bool accept(const AcceptInverse& from) {
    auto& to = *call_.mutable_accept_inverse_offers();
    for (const OfferId id : from.offers) {
      const auto known = codec_.inverse_offers_.extract(id);
      if (known) to.add_inverse_offer_ids()->set_value(known.mapped());
    }
    if (from.refuse) to.mutable_filters()->set_refuse_seconds(in_seconds(*from.refuse));
    return to.inverse_offer_ids_size() > 0 && set_type(WireCall::ACCEPT_INVERSE_OFFERS);
  }

  bool message_executor(const MessageToExecutor& from) {
    auto& to = *call_.mutable_message();
    to.mutable_agent_id()->set_value(codec_.agent(from.agent));
    to.mutable_executor_id()->set_value(from.executor.str());
    to.set_data(from.data.str());
    return !to.agent_id().value().empty() && set_type(WireCall::MESSAGE);
  }

  bool declare(const DeclareServices& from) {
    auto& all = *call_.mutable_request()->mutable_services();
    for (const DeclaredService& service : from.services) {
      auto& to = *all.add_services();
      to.set_name(service.name.str());
      to.set_instances(service.instances);
      to.set_at_least(service.at_least);
      to.set_keeps_room(service.keeps_room);
    }
    return set_type(WireCall::REQUEST);
  }

  bool decline(const Decline& from) {
    answer_offers(from, *call_.mutable_decline());
    return set_type(WireCall::DECLINE);
  }

  bool kill(const Kill& from) {
    set_task_ids(from.task, from.agent, *call_.mutable_kill());
    return set_type(WireCall::KILL);
  }

  bool acknowledge(const Ack& from) {
    const auto uuid = codec_.uuids_.extract(from.uuid);
    if (!uuid || !from.agent.valid()) return false;
    set_task_ids(from.task, from.agent, *call_.mutable_acknowledge());
    call_.mutable_acknowledge()->set_uuid(uuid.mapped());
    return set_type(WireCall::ACKNOWLEDGE);
  }

  bool acknowledge(const OperationAck& from) {
    const auto uuid = codec_.uuids_.extract(from.uuid);
    if (!uuid || !from.agent.valid()) return false;
    auto& to = *call_.mutable_acknowledge_operation_status();
    to.mutable_agent_id()->set_value(codec_.agent(from.agent));
    to.mutable_operation_id()->set_value(from.operation.str());
    to.set_uuid(uuid.mapped());
    return set_type(WireCall::ACKNOWLEDGE_OPERATION_STATUS);
  }

  bool reconcile(const Reconcile& from) {
    auto& to = *call_.mutable_reconcile();
    for (const Reconcile::Claim& claim : from.tasks) {
      set_task_ids(claim.task, claim.agent, *to.add_tasks());
    }
    return set_type(WireCall::RECONCILE);
  }

  FrameworkCodec& codec_;
  WireCall& call_;
};

FrameworkId FrameworkCodec::id_of(std::string_view framework) {
  return hashed_id<FrameworkId>(framework);
}

AgentId FrameworkCodec::agent_id_of(std::string_view agent) { return hashed_id<AgentId>(agent); }

std::string FrameworkCodec::agent(AgentId id) const {
  const auto known = agents_.find(id);
  return known == agents_.end() ? "" : known->second;
}

std::string FrameworkCodec::write(const Body& message) {
  if (encoding_ == Encoding::Json && message.is<Ack>() && !framework_.empty()) {
    const Ack& ack = message.as<Ack>();
    if (const auto agent = agents_.find(ack.agent); agent != agents_.end()) {
      const auto uuid = uuids_.extract(ack.uuid);
      if (!uuid) return "";
      return write_ack_fast({.framework = framework_,
                             .agent = agent->second,
                             .task = ack.task.view(),
                             .uuid = uuid.mapped()});
    }
  }
  ArenaMessage<WireCall> call;
  return Writer(*this, *call).write(message) ? serialize(*call, encoding_) : "";
}

std::string FrameworkCodec::write_marker() const {
  WireCall call;
  call.set_type(WireCall::RECONCILE);
  call.mutable_framework_id()->set_value(framework_);
  auto& task = *call.mutable_reconcile()->add_tasks();
  task.mutable_task_id()->set_value(kMarkerTask);
  task.mutable_agent_id()->set_value(to_string(kMarkerAgent));
  return serialize(call, encoding_);
}

bool FrameworkCodec::answers_marker(const Message& message) {
  const auto* const update = std::get_if<UpdateForward>(&message);
  return update != nullptr && update->status.task.view() == kMarkerTask &&
         !update->status.uuid.valid();
}

Result<FrameworkCodec::Message> FrameworkCodec::read(std::string_view record) {
  ArenaMessage<WireEvent> event;
  TRY(parse(record, encoding_, *event));
  return Reader(*this).read(*event);
}

double FrameworkCodec::heartbeat_seconds(std::string_view record) {
  WireEvent event;
  if (!parse(record, Encoding::Protobuf, event)) return 0;
  return event.subscribed().heartbeat_interval_seconds();
}

}  // namespace meseta::api
