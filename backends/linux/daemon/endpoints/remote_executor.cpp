#include "backends/linux/daemon/endpoints/remote_executor.hpp"

#include <utility>
#include <variant>

#include "backends/linux/io/os/secret.hpp"

namespace meseta {

namespace {

// The upper half of the uuid of each status update that RemoteExecutor sends on an executor's
// behalf. The executor does not know of these updates, so their acknowledgements are recognized by
// this value and dropped.
constexpr std::uint64_t kOwnUpdate = 0x9d1c'52e7'40b3'f6a8;

}  // namespace

void RemoteExecutor::subscribe(SubscribeExecutor call) {
  end_session();
  framework_ = call.framework;
  session_ = host_.router.accept(*this, host_.agent);
  host_.router.deliver(session_, bodies().make(std::move(call)));
  host_.reactor.schedule_turn();
}

void RemoteExecutor::deliver(api::ExecutorCall call) {
  if (auto* const update = std::get_if<ExecutorUpdate>(&call.content)) {
    if (update->timestamp == Time{}) update->timestamp = host_.reactor.clock().now();
    host_.router.deliver(session_, bodies().make(std::move(*update)));
  } else if (auto* const message = std::get_if<MessageToFramework>(&call.content)) {
    host_.router.deliver(session_, bodies().make(std::move(*message)));
  }
  host_.reactor.schedule_turn();
}

void RemoteExecutor::end_session() {
  if (!session_.valid()) return;
  host_.router.end_session(std::exchange(session_, {}));
  host_.reactor.schedule_turn();
}

void RemoteExecutor::send(const Body& message) {
  if (message.is<ExecutorAcknowledged>() &&
      message.as<ExecutorAcknowledged>().said.high == kOwnUpdate)
    return;
  if (!message.is<LaunchTasks>() || admit(message.as<LaunchTasks>())) write(message);
}

bool RemoteExecutor::admit(const LaunchTasks& launch) {
  Result<void> possible = can_carry(launch);
  const StatusReason reason =
      possible ? StatusReason::ContainerUpdateFailed : StatusReason::TaskGroupInvalid;
  for (const Ref<TaskInfo>& task : launch.tasks) {
    if (possible) possible = host_.launcher.admit(host_.agent, framework_, *task);
  }
  if (!possible) fail(launch, reason, possible.error().message);
  return possible.has_value();
}

void RemoteExecutor::fail(const LaunchTasks& launch, StatusReason reason, const std::string& why) {
  for (const Ref<TaskInfo>& task : launch.tasks) {
    const Uuid update_uuid{.high = kOwnUpdate, .low = Text(new_secret()).hash()};
    ExecutorUpdate failed{.task = task->name,
                          .timestamp = host_.reactor.clock().now(),
                          .state = TaskState::Failed,
                          .reason = reason,
                          .message = Text(why),
                          .details = make_ref(StatusDetails{.said = update_uuid})};
    host_.router.deliver(session_, bodies().make(std::move(failed)));
  }
}

}  // namespace meseta
