#include "backends/linux/daemon/endpoints/v0/executor_link.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace meseta {

namespace {

constexpr Duration kReconnectInterval = seconds(2);
constexpr Duration kExecutorDrainMax = seconds(1);

}  // namespace

ExecutorLink::ExecutorLink(const Host& host, Messenger& messenger, EventLog& log, Identity identity)
    : RemoteExecutor(host),
      clock_(host.reactor.clock()),
      messenger_(messenger),
      log_(log),
      identity_(std::move(identity)) {}

void ExecutorLink::receive(const Messenger::Incoming& incoming, api::v0::FromExecutor message) {
  incoming_ = messenger_.keep_open(incoming);
  connection_ = incoming.connection;
  if (!message.refusal.empty()) messenger_.drop(incoming, message.refusal);
  auto* const call = std::get_if<SubscribeExecutor>(&message.call.content);
  if (call == nullptr) {
    if (!writer_) return messenger_.drop(incoming, "the executor has not reregistered yet");
    return deliver(std::move(message.call));
  }
  // If the executor is not reconnecting, this message answers a repeated ReconnectExecutor. Take
  // only its updates, because its task list may lack tasks that are in flight.
  if (!std::exchange(reconnecting_, false)) {
    for (ExecutorUpdate& update : call->updates) deliver({.content = std::move(update)});
    return;
  }
  broken_at_.reset();
  next_reconnect_at_ = {};
  writer_.emplace(identity_.ids, api::v0::release_of(incoming.legacy_format),
                  message.kind == api::v0::FromExecutor::Kind::Reregister);
  list_held_tasks(call->tasks);
  subscribe(std::move(*call));
}

// Adds the held tasks to `known`, the tasks that the reregistering executor reports, so that the
// agent does not drop them. If the driver still has an earlier task with the same name, the held
// task cannot be sent. It is then discarded and removed from `known`, so that the agent drops it.
void ExecutorLink::list_held_tasks(std::vector<Text>& known) {
  for (Held& held : std::exchange(held_, {})) {
    if (!held.task.empty()) {
      if (std::erase(known, held.task) > 0) continue;
      known.push_back(held.task);
    }
    held_.push_back(std::move(held));
  }
}

void ExecutorLink::request_reconnect() {
  if (!reconnecting_ || clock_.now() < next_reconnect_at_) return;
  next_reconnect_at_ = clock_.now() + kReconnectInterval;
  transmit(api::v0::reconnect_executor(identity_.ids));
}

bool ExecutorLink::drain() {
  if (!drained_at_) drained_at_ = clock_.now() + kExecutorDrainMax;
  return !replaced_ && !connection_.expired() && clock_.now() < *drained_at_;
}

bool ExecutorLink::has_connection_of(const Messenger::Incoming& incoming) const {
  return !connection_.expired() && connection_.lock() == incoming.connection.lock();
}

Result<void> ExecutorLink::can_carry(const LaunchTasks& launch) const {
  if (!launch.tasks.front()->group) return {};
  return refuse("The executor uses the v0 protocol, which does not support task groups");
}

void ExecutorLink::write(const Body& event) {
  auto message = writer_->write(event);
  if (!message) return;
  if (!reconnecting_ || event.is<ShutdownExecutor>()) {
    transmit(*message);
    if (!event.is<ExecutorSubscribed>()) return;
    for (const Held& held : std::exchange(held_, {})) transmit(held.message);
    held_bytes_ = 0;
  } else if (event.is<LaunchTasks>()) {
    hold({event.as<LaunchTasks>().tasks.front()->name, *std::move(message)});
  } else if (event.is<MessageToExecutor>()) {
    hold({{}, *std::move(message)});
  }
}

void ExecutorLink::hold(Held held) {
  if (held_bytes_ > kHeldBytesMax) return;
  held_bytes_ += sizeof(Held) + held.message.name.size() + held.message.body.size();
  if (held_bytes_ <= kHeldBytesMax) return held_.push_back(std::move(held));
  log_.write(LogLevel::Warning, "v0_executor_messages_lost",
             {{"framework", identity_.ids.framework}, {"executor", identity_.ids.executor}});
}

void ExecutorLink::transmit(const api::v0::Message& message) {
  if (!link_) {
    link_ = messenger_.link(identity_.agent, identity_.pid, [this](const std::string&) {
      if (!std::exchange(reconnecting_, true)) broken_at_ = clock_.now();
      link_.reset();
    });
  }
  link_->send(message);
}

}  // namespace meseta
