#include "api/v0/executor.hpp"
#include "api/v0/old_parsers.hpp"
#include "mesos/internal/messages.pb.h"
#include "mesos/v1/executor/executor.pb.h"

namespace meseta::api::v0 {

namespace {

using EventOfExecutor = mesos::v1::executor::Event;

// Serializes an id of any type. ExecutorID can be used for all of them, because all id messages
// have the same encoding.
std::string encoded_id(const std::string& value) {
  mesos::v1::ExecutorID id;
  id.set_value(value);
  return id.SerializeAsString();
}

Message for_executor(const std::string& name, const google::protobuf::MessageLite& envelope) {
  return {"mesos.internal." + name + "Message", envelope.SerializeAsString()};
}

template <class Info>
std::string fitted_bytes(Info info, Release release) {
  fit(info, release);
  return info.SerializePartialAsString();
}

Message executor_registered(const EventOfExecutor::Subscribed& event, const ExecutorIds& ids,
                            Release release) {
  mesos::internal::ExecutorRegistered message;
  message.set_executor_info(fitted_bytes(event.executor_info(), release));
  message.set_framework_id(encoded_id(ids.framework));
  message.set_framework_info(fitted_bytes(event.framework_info(), release));
  message.set_slave_id(encoded_id(ids.agent));
  message.set_slave_info(fitted_bytes(event.agent_info(), release));
  return for_executor("ExecutorRegistered", message);
}

Message executor_reregistered(const EventOfExecutor::Subscribed& event, const ExecutorIds& ids,
                              Release release) {
  mesos::internal::TwoFields message;
  message.set_first(encoded_id(ids.agent));
  message.set_second(fitted_bytes(event.agent_info(), release));
  return for_executor("ExecutorReregistered", message);
}

Message kill_for_executor(const EventOfExecutor::Kill& event, const ExecutorIds& ids) {
  mesos::internal::KillTask message;
  message.set_framework_id(encoded_id(ids.framework));
  message.set_task_id(event.task_id().SerializeAsString());
  if (event.has_kill_policy()) message.set_kill_policy(event.kill_policy().SerializeAsString());
  return for_executor("KillTask", message);
}

Message ack_for_executor(const EventOfExecutor::Acknowledged& event, const ExecutorIds& ids) {
  mesos::internal::StatusUpdateAcknowledgement message;
  message.set_slave_id(encoded_id(ids.agent));
  message.set_framework_id(encoded_id(ids.framework));
  message.set_task_id(event.task_id().SerializeAsString());
  message.set_uuid(event.uuid());
  return for_executor("StatusUpdateAcknowledgement", message);
}

Message data_for_executor(const std::string& data, const ExecutorIds& ids) {
  mesos::internal::FrameworkData message;
  message.set_slave_id(encoded_id(ids.agent));
  message.set_framework_id(encoded_id(ids.framework));
  message.set_executor_id(encoded_id(ids.executor));
  message.set_data(data);
  return for_executor("FrameworkToExecutor", message);
}

Message shutdown_executor(const ExecutorIds& ids) {
  mesos::internal::TwoFields message;
  message.set_first(encoded_id(ids.executor));
  message.set_second(encoded_id(ids.framework));
  return for_executor("ShutdownExecutor", message);
}

}  // namespace

std::optional<Message> ToExecutor::write(const Body& event) {
  EventOfExecutor v1;
  static_cast<void>(v1.ParsePartialFromString(write_executor_event(event, Encoding::Protobuf, "")));
  switch (v1.type()) {
    case EventOfExecutor::SUBSCRIBED:
      framework_info_ = fitted_bytes(v1.subscribed().framework_info(), release_);
      return reregisters_ ? executor_reregistered(v1.subscribed(), ids_, release_)
                          : executor_registered(v1.subscribed(), ids_, release_);
    case EventOfExecutor::LAUNCH: {
      mesos::internal::RunTask message;
      message.set_framework_id(encoded_id(ids_.framework));
      message.set_framework(framework_info_);
      // Old parsers require the field with the scheduler's pid, but no executor uses its value.
      message.set_pid("@0.0.0.0:0");
      message.set_task(fitted_bytes(v1.launch().task(), release_));
      return for_executor("RunTask", message);
    }
    case EventOfExecutor::KILL:
      return kill_for_executor(v1.kill(), ids_);
    case EventOfExecutor::ACKNOWLEDGED:
      return ack_for_executor(v1.acknowledged(), ids_);
    case EventOfExecutor::MESSAGE:
      return data_for_executor(v1.message().data(), ids_);
    case EventOfExecutor::SHUTDOWN:
      return shutdown_executor(ids_);
    default:
      return std::nullopt;
  }
}

Message reconnect_executor(const ExecutorIds& ids) {
  mesos::internal::OneField message;
  message.set_value(encoded_id(ids.agent));
  return for_executor("ReconnectExecutor", message);
}

Message shutdown_unknown_executor() { return {"mesos.internal.ShutdownExecutorMessage", ""}; }

}  // namespace meseta::api::v0
