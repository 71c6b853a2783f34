#include <optional>
#include <utility>

#include "api/codec/ids.hpp"
#include "api/codec/message.hpp"
#include "api/executor.hpp"
#include "engine/base/try.hpp"
#include "mesos/v1/executor/executor.pb.h"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;
using WireExecutorCall = wire::executor::Call;

constexpr double kNanosecondsPerSecond = 1e9;
// The latest timestamp that is accepted, in seconds. The limit keeps times within the range of the
// engine's nanoseconds.
constexpr double kTimestampMax = 4e9;

// Returns the fields of `status` that the framework receives again when it reconciles the task, as
// a serialized TaskStatus. This leaves out `data` and the fields that the engine stores in its own
// form.
Text retained_fields(wire::TaskStatus status, const std::string& executor) {
  status.clear_task_id();
  status.clear_state();
  status.clear_data();
  status.clear_message();
  status.clear_source();
  status.clear_reason();
  status.clear_agent_id();
  status.clear_uuid();
  status.clear_timestamp();
  status.clear_healthy();
  status.mutable_executor_id()->set_value(executor);
  return Text(status.SerializePartialAsString());
}

Time time_of(const wire::TaskStatus& status) {
  const double seconds = status.timestamp();
  if (!(seconds > 0 && seconds < kTimestampMax)) return {};
  return Time{static_cast<std::int64_t>(seconds * kNanosecondsPerSecond)};
}

// Validates and translates a status update. `field` is the path of `status` within the call, for
// error messages.
Result<ExecutorUpdate> read_update(const wire::TaskStatus& status, const std::string& field,
                                   const WireExecutorCall& call) {
  const std::string& executor = call.executor_id().value();
  const auto id = uuid(status.uuid());
  if (!id) return refuse(field + ".uuid: " + id.error().message);
  if (status.has_executor_id() && status.executor_id().value() != executor) {
    return refuse(field + ".executor_id: expected '" + executor + "', as in executor_id, not '" +
                  status.executor_id().value() + "'");
  }
  if (!status.has_source()) return refuse(field + ".source: missing");
  if (status.source() != wire::TaskStatus::SOURCE_EXECUTOR) {
    return refuse(field + ".source: expected SOURCE_EXECUTOR, not " +
                  wire::TaskStatus::Source_Name(status.source()));
  }
  if (status.state() == wire::TASK_STAGING) {
    return refuse(field + ".state: expected any state but TASK_STAGING");
  }
  return ExecutorUpdate{
      .task = Text(status.task_id().value()),
      .timestamp = time_of(status),
      // The engine's states and reasons have the same numeric values as the protobuf enums.
      .state = static_cast<TaskState>(status.state()),
      .reason =
          status.has_reason() ? static_cast<StatusReason>(status.reason()) : StatusReason::None,
      .message = Text(status.message()),
      .details = make_ref(StatusDetails{
          .data = Text(status.data()),
          .known = retained_fields(status, executor),
          .said = *id,
          .healthy = status.has_healthy() ? std::optional(status.healthy()) : std::nullopt})};
}

Result<SubscribeExecutor> subscription_of(const WireExecutorCall& call) {
  SubscribeExecutor read{.framework = framework_id(call.framework_id().value()),
                         .executor = Text(call.executor_id().value())};
  for (const auto& task : call.subscribe().unacknowledged_tasks()) {
    read.tasks.emplace_back(task.task_id().value());
  }
  for (const auto& unacknowledged : call.subscribe().unacknowledged_updates()) {
    const std::string index = std::to_string(read.updates.size());
    auto one = read_update(unacknowledged.status(),
                           "subscribe.unacknowledged_updates[" + index + "].status", call);
    if (!one) return std::unexpected(std::move(one.error()));
    read.updates.push_back(*std::move(one));
  }
  return read;
}

template <class T>
Result<decltype(ExecutorCall::content)> as_content(Result<T> read) {
  if (!read) return std::unexpected(std::move(read.error()));
  return *std::move(read);
}

Result<decltype(ExecutorCall::content)> content_of(const WireExecutorCall& call) {
  switch (call.type()) {
    case WireExecutorCall::SUBSCRIBE:
      if (!call.has_subscribe()) return refuse("subscribe: missing");
      return as_content(subscription_of(call));
    case WireExecutorCall::UPDATE:
      if (!call.has_update()) return refuse("update: missing");
      return as_content(read_update(call.update().status(), "update.status", call));
    case WireExecutorCall::MESSAGE:
      if (!call.has_message()) return refuse("message: missing");
      return MessageToFramework{.data = Text(call.message().data())};
    case WireExecutorCall::HEARTBEAT:
      return ExecutorHeartbeat{};
    case WireExecutorCall::UNKNOWN:
      break;
  }
  return refuse("type: missing or unknown; expected SUBSCRIBE, UPDATE, MESSAGE or HEARTBEAT");
}

}  // namespace

Result<ExecutorCall> read_executor_call(std::string_view body, Encoding encoding) {
  WireExecutorCall call;
  TRY(parse(body, encoding, call));
  auto content = content_of(call);
  if (!content) return std::unexpected(std::move(content.error()));
  return ExecutorCall{framework_id(call.framework_id().value()), Text(call.executor_id().value()),
                      *std::move(content)};
}

}  // namespace meseta::api
