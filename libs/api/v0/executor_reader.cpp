#include <utility>

#include "api/codec/ids.hpp"
#include "api/codec/message.hpp"
#include "api/v0/executor.hpp"
#include "api/v0/raw_fields.hpp"
#include "engine/base/try.hpp"
#include "mesos/internal/messages.pb.h"
#include "mesos/v1/executor/executor.pb.h"

namespace meseta::api::v0 {

namespace {

// The maximum number of fields in a message. The limit bounds memory use, because two bytes on the
// wire can become a whole object in memory.
constexpr std::size_t kEnvelopeFieldsMax = 100'000;

template <class Envelope>
Result<Envelope> executor_envelope(std::string_view body) {
  std::size_t fields = 0;
  const bool valid = for_each_raw(body, [&](const RawField&) { ++fields; });
  if (fields > kEnvelopeFieldsMax) return refuse("the message has more than 100,000 fields");
  Envelope envelope;
  if (!valid || !envelope.ParsePartialFromArray(body.data(), static_cast<int>(body.size())))
    return refuse("the body is not valid protobuf");
  if (!envelope.IsInitialized()) return refuse("a required field is missing");
  return envelope;
}

// Parses an id of any type. ExecutorID can be used for all of them, because all id messages have
// the same encoding.
Result<std::string> id_field(const std::string& field, const std::string& bytes) {
  mesos::v1::ExecutorID id;
  if (!parse(bytes, Encoding::Protobuf, id)) return refuse(field + ": expected an id");
  return id.value();
}

Result<void> expect_id(const std::string& field, const std::string& bytes, const std::string& own) {
  const auto id = id_field(field, bytes);
  TRY(id);
  if (*id == own) return {};
  return refuse(field + ": expected '" + own + "', not '" + *id + "'");
}

// Translates a v0 status update. Old drivers leave some fields of the status for the agent to fill
// in, so this sets the uuid, the source and the timestamp.
Result<ExecutorCall> executor_update(const mesos::internal::StatusUpdate& update,
                                     const ExecutorIds& sender) {
  TRY(expect_id("update.framework_id", update.framework_id(), sender.framework));
  if (update.has_slave_id()) TRY(expect_id("update.slave_id", update.slave_id(), sender.agent));
  if (update.has_executor_id())
    TRY(expect_id("update.executor_id", update.executor_id(), sender.executor));
  mesos::v1::executor::Call call;
  call.set_type(mesos::v1::executor::Call::UPDATE);
  call.mutable_framework_id()->set_value(sender.framework);
  call.mutable_executor_id()->set_value(sender.executor);
  mesos::v1::TaskStatus& status = *call.mutable_update()->mutable_status();
  if (const auto read = parse(update.status(), Encoding::Protobuf, status); !read)
    return refuse("update.status: " + read.error().message);
  status.set_uuid(update.uuid());
  status.set_source(mesos::v1::TaskStatus::SOURCE_EXECUTOR);
  status.clear_executor_id();
  if (!status.has_timestamp()) status.set_timestamp(update.timestamp());
  return read_executor_call(call.SerializeAsString(), Encoding::Protobuf);
}

// Translates a registration or a reregistration. An invalid update is dropped instead of failing
// the whole message, so that the executor does not lose its other tasks.
Result<FromExecutor> executor_registration(FromExecutor::Kind kind,
                                           const mesos::internal::ReregisterExecutor& message,
                                           const std::string& agent) {
  const auto framework = id_field("framework_id", message.framework_id());
  TRY(framework);
  const auto executor = id_field("executor_id", message.executor_id());
  TRY(executor);
  FromExecutor read{.kind = kind, .ids = {agent, *framework, *executor}};
  SubscribeExecutor call{.framework = framework_id(*framework), .executor = Text(*executor)};
  for (const std::string& bytes : message.tasks()) {
    const std::string_view id =
        bytes_in(bytes_in(bytes, mesos::v1::TaskInfo::kTaskIdFieldNumber), 1);
    if (id.empty()) return refuse("tasks: expected a TaskInfo");
    call.tasks.emplace_back(id);
  }
  for (const auto& update : message.updates()) {
    if (auto one = executor_update(update, read.ids)) {
      call.updates.push_back(std::get<ExecutorUpdate>(std::move(one->content)));
    } else {
      read.refusal = one.error().message;
    }
  }
  read.call.content = std::move(call);
  return read;
}

Result<ExecutorCall> executor_data(std::string_view body, const ExecutorIds& sender) {
  const auto message = executor_envelope<mesos::internal::FrameworkData>(body);
  TRY(message);
  TRY(expect_id("framework_id", message->framework_id(), sender.framework));
  TRY(expect_id("executor_id", message->executor_id(), sender.executor));
  return ExecutorCall{.content = MessageToFramework{.data = Text(message->data())}};
}

Result<ExecutorCall> call_of_registered(std::string_view name, std::string_view body,
                                        const ExecutorIds& sender) {
  const bool is_update = name == "mesos.internal.StatusUpdateMessage";
  if (!is_update && name != "mesos.internal.ExecutorToFrameworkMessage")
    return refuse("an agent does not accept this type of message");
  if (sender.executor.empty()) return refuse("no executor has registered with this pid");
  if (!is_update) return executor_data(body, sender);
  const auto message = executor_envelope<mesos::internal::StatusUpdateMessage>(body);
  TRY(message);
  return executor_update(message->update(), sender);
}

}  // namespace

Result<FromExecutor> read_from_executor(std::string_view name, std::string_view body,
                                        const ExecutorIds& sender) {
  if (name == "mesos.internal.RegisterExecutorMessage") {
    const auto message = executor_envelope<mesos::internal::TwoFields>(body);
    TRY(message);
    mesos::internal::ReregisterExecutor ids;
    ids.set_framework_id(message->first());
    ids.set_executor_id(message->second());
    return executor_registration(FromExecutor::Kind::Register, ids, sender.agent);
  }
  if (name == "mesos.internal.ReregisterExecutorMessage") {
    const auto message = executor_envelope<mesos::internal::ReregisterExecutor>(body);
    TRY(message);
    return executor_registration(FromExecutor::Kind::Reregister, *message, sender.agent);
  }
  auto call = call_of_registered(name, body, sender);
  TRY(call);
  return FromExecutor{.ids = sender, .call = *std::move(call)};
}

}  // namespace meseta::api::v0
