#include "api/master/state.hpp"

#include <array>

#include "api/codec/descriptions.hpp"
#include "api/codec/framework.hpp"
#include "api/codec/ids.hpp"
#include "api/codec/message.hpp"
#include "api/codec/numbers.hpp"
#include "api/codec/tasks.hpp"
#include "api/record_io.hpp"
#include "api/version.hpp"
#include "mesos/v1/master/master.pb.h"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;
using wire::master::Response;
using OperatorEvent = wire::master::Event;

template <class Entry>
void write_times(const RegistrationTimes& times, Entry& to) {
  if (times.first != Time{}) to.mutable_registered_time()->set_nanoseconds(times.first.ns);
  if (times.latest > times.first) to.mutable_reregistered_time()->set_nanoseconds(times.latest.ns);
}

void write_entry(const AgentDescription& agent, Response::GetAgents::Agent& to) {
  describe(agent.id, *agent.info, agent.configured, *to.mutable_agent_info());
  to.set_active(agent.active);
  to.set_deactivated(agent.deactivated);
  to.set_version(kMesosVersion);
  to.set_pid(agent.pid);
  write_times(agent.times, to);
  describe(agent.total, {}, *to.mutable_total_resources());
  describe(agent.allocated, {}, *to.mutable_allocated_resources());
  describe(agent.offered, {}, *to.mutable_offered_resources());
  for (const char* const name : kAgentCapabilities) {
    wire::AgentInfo::Capability::Type type{};
    if (wire::AgentInfo::Capability::Type_Parse(name, &type)) to.add_capabilities()->set_type(type);
  }
  if (!agent.drain) return;
  if (agent.draining_since != Time{})
    to.mutable_estimated_drain_start_time()->set_nanoseconds(agent.draining_since.ns);
  to.mutable_drain_info()->set_state(agent.drained ? wire::DRAINED : wire::DRAINING);
  describe(*agent.drain, *to.mutable_drain_info()->mutable_config());
}

void write_entry(const FrameworkDescription& framework, Response::GetFrameworks::Framework& to) {
  const RegistrationTimes& times = framework.times;
  describe(framework.id, *framework.info, *to.mutable_framework_info());
  write(framework.info->constraints, *to.mutable_offer_constraints());
  to.set_active(framework.connected && !framework.deactivated);
  to.set_connected(framework.connected);
  to.set_recovered(!framework.connected && times.first == Time{});
  write_times(times, to);
  if (times.end != Time{}) to.mutable_unregistered_time()->set_nanoseconds(times.end.ns);
  for (const auto& [role, scalars] : framework.allocated) {
    describe_scalars(scalars, role, *to.mutable_allocated_resources());
  }
  describe_scalars(framework.offered, {}, *to.mutable_offered_resources());
}

void write_single(const Resources& resources, const Text& role, wire::Resource& to) {
  Repeated<wire::Resource> list;
  describe(resources, role, list);
  if (!list.empty()) to = list[0];
}

void write_entry(const Operation::Content& content, const Text& role, wire::Offer::Operation& to) {
  using Type = wire::Offer::Operation;
  if (const auto* const reserve = std::get_if<Operation::Reserve>(&content)) {
    to.set_type(Type::RESERVE);
    describe(reserve->resources, role, *to.mutable_reserve()->mutable_resources());
  } else if (const auto* const unreserve = std::get_if<Operation::Unreserve>(&content)) {
    to.set_type(Type::UNRESERVE);
    describe(unreserve->resources, role, *to.mutable_unreserve()->mutable_resources());
  } else if (const auto* const create = std::get_if<Operation::Create>(&content)) {
    to.set_type(Type::CREATE);
    describe(create->volumes, role, *to.mutable_create()->mutable_volumes());
  } else if (const auto* const destroy = std::get_if<Operation::Destroy>(&content)) {
    to.set_type(Type::DESTROY);
    describe(destroy->volumes, role, *to.mutable_destroy()->mutable_volumes());
  } else if (const auto* const grow = std::get_if<Operation::GrowVolume>(&content)) {
    to.set_type(Type::GROW_VOLUME);
    write_single(grow->volume, role, *to.mutable_grow_volume()->mutable_volume());
    write_single(grow->addition, role, *to.mutable_grow_volume()->mutable_addition());
  } else if (const auto* const shrink = std::get_if<Operation::ShrinkVolume>(&content)) {
    to.set_type(Type::SHRINK_VOLUME);
    write_single(shrink->volume, role, *to.mutable_shrink_volume()->mutable_volume());
    to.mutable_shrink_volume()->mutable_subtract()->set_value(number_of(shrink->subtract));
  }
}

std::string event_record(OperatorEvent::Type type, OperatorEvent& event, Encoding encoding) {
  event.set_type(type);
  return with_size_line(serialize_strict(event, encoding));
}

LongMessage begin_subscribed(Encoding encoding, Duration heartbeat_interval) {
  OperatorEvent event;
  event.set_type(OperatorEvent::SUBSCRIBED);
  OperatorEvent::Subscribed subscribed;
  subscribed.set_heartbeat_interval_seconds(static_cast<double>(heartbeat_interval.ns) / 1e9);
  LongMessage text(event, encoding);
  text.open("subscribed", &subscribed);
  text.open("get_state");
  return text;
}

}  // namespace

LongMessage begin_state(StateQuery query, Encoding encoding, Duration heartbeat_interval) {
  if (query == StateQuery::Subscribe) return begin_subscribed(encoding, heartbeat_interval);
  constexpr std::array kTypes{Response::GET_STATE,      Response::GET_AGENTS,
                              Response::GET_FRAMEWORKS, Response::GET_EXECUTORS,
                              Response::GET_OPERATIONS, Response::GET_TASKS};
  Response response;
  response.set_type(kTypes.at(static_cast<std::size_t>(query)));
  LongMessage text(response, encoding);
  if (query == StateQuery::State) text.open("get_state");
  return text;
}

void add_task(const TaskDescription& task, LongMessage& to) {
  ArenaMessage<wire::Task> entry;
  describe(task, *entry);
  to.add(*entry);
}

void add_executor(const std::string& framework, AgentId agent, const ExecutorInfo& executor,
                  LongMessage& to) {
  Response::GetExecutors::Executor entry;
  describe(framework, executor, *entry.mutable_executor_info());
  entry.mutable_agent_id()->set_value(to_string(agent));
  to.add(entry);
}

void add_agent(const AgentDescription& agent, LongMessage& to) {
  Response::GetAgents::Agent entry;
  write_entry(agent, entry);
  to.add(entry);
}

void add_recovered_agent(const AgentDescription& agent, LongMessage& to) {
  wire::AgentInfo entry;
  describe(agent.id, *agent.info, agent.configured, entry);
  to.add(entry);
}

void open_framework(const FrameworkDescription& framework, LongMessage& to) {
  Response::GetFrameworks::Framework entry;
  write_entry(framework, entry);
  to.open_entry(entry);
}

void add_offer(const std::string& framework, const Offer& offer, LongMessage& to) {
  wire::Offer entry;
  write_offer_fields(framework, offer, entry);
  describe(offer.resources, offer.role, *entry.mutable_resources());
  entry.mutable_allocation_info()->set_role(offer.role.str());
  to.add(entry);
}

void add_inverse_offer(const std::string& framework, const InverseOffer& offer, LongMessage& to) {
  wire::InverseOffer entry;
  write_inverse_offer(framework, offer, entry);
  to.add(entry);
}

void add_operation(const std::string& framework, const Text& role, const Ref<Operation>& operation,
                   const OperationStatus& status, LongMessage& to) {
  wire::Operation entry;
  if (!framework.empty()) entry.mutable_framework_id()->set_value(framework);
  entry.mutable_agent_id()->set_value(to_string(status.agent));
  wire::Offer::Operation& info = *entry.mutable_info();
  if (operation) write_entry(operation->content, role, info);
  if (!status.operation.empty()) info.mutable_id()->set_value(status.operation.str());
  write(status, {.refined = true}, *entry.mutable_latest_status());
  *entry.add_statuses() = entry.latest_status();
  entry.mutable_uuid()->set_value(bytes_of(status.uuid));
  to.add(entry);
}

std::string task_added(const TaskDescription& task, Encoding encoding) {
  OperatorEvent event;
  describe(task, *event.mutable_task_added()->mutable_task());
  return event_record(OperatorEvent::TASK_ADDED, event, encoding);
}

std::string task_updated(const std::string& framework, const StatusUpdate& status,
                         Encoding encoding) {
  OperatorEvent event;
  auto& to = *event.mutable_task_updated();
  to.mutable_framework_id()->set_value(framework);
  write(status, *to.mutable_status());
  to.set_state(static_cast<wire::TaskState>(status.latest_state));
  return event_record(OperatorEvent::TASK_UPDATED, event, encoding);
}

std::string agent_added(const AgentDescription& agent, Encoding encoding) {
  OperatorEvent event;
  write_entry(agent, *event.mutable_agent_added()->mutable_agent());
  return event_record(OperatorEvent::AGENT_ADDED, event, encoding);
}

std::string agent_removed(AgentId agent, Encoding encoding) {
  OperatorEvent event;
  event.mutable_agent_removed()->mutable_agent_id()->set_value(to_string(agent));
  return event_record(OperatorEvent::AGENT_REMOVED, event, encoding);
}

std::string framework_added(const FrameworkDescription& framework, Encoding encoding) {
  OperatorEvent event;
  write_entry(framework, *event.mutable_framework_added()->mutable_framework());
  return event_record(OperatorEvent::FRAMEWORK_ADDED, event, encoding);
}

std::string framework_updated(const FrameworkDescription& framework, Encoding encoding) {
  OperatorEvent event;
  write_entry(framework, *event.mutable_framework_updated()->mutable_framework());
  return event_record(OperatorEvent::FRAMEWORK_UPDATED, event, encoding);
}

std::string framework_removed(const FrameworkDescription& framework, Encoding encoding) {
  OperatorEvent event;
  describe(framework.id, *framework.info,
           *event.mutable_framework_removed()->mutable_framework_info());
  return event_record(OperatorEvent::FRAMEWORK_REMOVED, event, encoding);
}

std::string operator_heartbeat(Encoding encoding) {
  OperatorEvent event;
  return event_record(OperatorEvent::HEARTBEAT, event, encoding);
}

}  // namespace meseta::api
