#include "api/codec/descriptions.hpp"
#include "api/codec/ids.hpp"
#include "api/codec/message.hpp"
#include "api/codec/resources.hpp"
#include "api/executor.hpp"
#include "engine/event/messages.hpp"
#include "mesos/v1/executor/executor.pb.h"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;
using ExecutorEvent = wire::executor::Event;

// Parses `payload` into `to`. A payload is the serialized protobuf message that the framework
// originally sent.
template <class Message>
void fill(const Text& payload, Message& to) {
  static_cast<void>(to.ParsePartialFromString(payload.str()));
}

void write_event(const ExecutorSubscribed& from, const std::string& container,
                 ExecutorEvent& event) {
  event.set_type(ExecutorEvent::SUBSCRIBED);
  auto& to = *event.mutable_subscribed();
  fill(from.executor->payload, *to.mutable_executor_info());
  to.mutable_executor_info()->mutable_framework_id()->set_value(
      known_as(from.framework, from.owner));
  auto& framework = *to.mutable_framework_info();
  if (from.owner) fill(from.owner->payload, framework);
  if (!framework.has_name()) framework.set_name("");
  if (!framework.has_user()) framework.set_user("");
  framework.mutable_id()->set_value(known_as(from.framework, from.owner));
  auto& agent = *to.mutable_agent_info();
  describe(from.agent, *from.host, {}, agent);
  api::write(from.host->resources, {.refined = true}, *agent.mutable_resources());
  to.mutable_container_id()->set_value(container);
}

void write_event(const LaunchTasks& from, ExecutorEvent& event) {
  if (!from.tasks.front()->group) {
    event.set_type(ExecutorEvent::LAUNCH);
    return fill(from.tasks.front()->payload, *event.mutable_launch()->mutable_task());
  }
  event.set_type(ExecutorEvent::LAUNCH_GROUP);
  auto& group = *event.mutable_launch_group()->mutable_task_group();
  for (const Ref<TaskInfo>& task : from.tasks) fill(task->payload, *group.add_tasks());
}

void write_event(const KillTask& from, ExecutorEvent& event) {
  event.set_type(ExecutorEvent::KILL);
  event.mutable_kill()->mutable_task_id()->set_value(from.task.str());
  if (!from.grace) return;
  event.mutable_kill()->mutable_kill_policy()->mutable_grace_period()->set_nanoseconds(
      from.grace->ns);
}

void write_event(const ExecutorAcknowledged& from, ExecutorEvent& event) {
  event.set_type(ExecutorEvent::ACKNOWLEDGED);
  event.mutable_acknowledged()->mutable_task_id()->set_value(from.task.str());
  event.mutable_acknowledged()->set_uuid(bytes_of(from.said));
}

}  // namespace

std::string write_executor_event(const Body& message, Encoding encoding,
                                 const std::string& container) {
  ExecutorEvent event;
  if (message.is<ExecutorSubscribed>()) {
    write_event(message.as<ExecutorSubscribed>(), container, event);
  } else if (message.is<LaunchTasks>()) {
    write_event(message.as<LaunchTasks>(), event);
  } else if (message.is<KillTask>()) {
    write_event(message.as<KillTask>(), event);
  } else if (message.is<ExecutorAcknowledged>()) {
    write_event(message.as<ExecutorAcknowledged>(), event);
  } else if (message.is<MessageToExecutor>()) {
    event.set_type(ExecutorEvent::MESSAGE);
    event.mutable_message()->set_data(message.as<MessageToExecutor>().data.str());
  } else if (message.is<ShutdownExecutor>()) {
    event.set_type(ExecutorEvent::SHUTDOWN);
  } else {
    return {};
  }
  return serialize(event, encoding);
}

std::string write_executor_heartbeat(Encoding encoding) {
  ExecutorEvent event;
  event.set_type(ExecutorEvent::HEARTBEAT);
  return serialize(event, encoding);
}

}  // namespace meseta::api
