#include "harness/tasks/simulated_transport.hpp"

#include <utility>

#include "engine/event/registration_messages.hpp"

namespace meseta::harness {

namespace {

Ref<StatusDetails> with_container_details(const Ref<StatusDetails>& details,
                                          const SimulatedContainers::Container& container) {
  if (!details) return container.details;
  StatusDetails all = *details;
  // Concatenating two encoded protobuf messages merges them, and the values of the second message
  // win.
  all.known = Text(container.details->known.str() + details->known.str());
  return make_ref(std::move(all));
}

}  // namespace

void SimulatedTransport::send(NodeId from, SessionId session, Body message) {
  if (executors_.has(loop_.opener(session))) {
    return loop_.deliver(loop_.peer(session, from), session, std::move(message), world_.now());
  }
  if (message.is<Update>()) {
    complete_update(host_.place_of(from), message);
  } else if (message.is<RegisterAgent>()) {
    complete_registration(host_.place_of(from), message);
  }
  next_.send(from, session, std::move(message));
}

void SimulatedTransport::close(NodeId from, SessionId session) {
  if (executors_.has(loop_.opener(session))) return loop_.mute(session, from);
  next_.close(from, session);
}

void SimulatedTransport::complete_update(Place place, Body& message) {
  const StatusUpdate& sent = message.as<Update>().status;
  const auto* const container = containers_.find({place, {sent.framework, sent.task}});
  if (container == nullptr) return;
  StatusUpdate status = sent;
  status.details = with_container_details(status.details, *container);
  if (status.reason == StatusReason::TaskHealthCheckStatusUpdated &&
      !status.details->healthy.value_or(true)) {
    status.message = container->health_failure;
  }
  message = loop_.dispatcher().bodies().make(Update{std::move(status)});
}

void SimulatedTransport::complete_registration(Place place, Body& message) {
  if (message.as<RegisterAgent>().tasks.empty()) return;
  RegisterAgent agent = message.as<RegisterAgent>();
  for (RegisterAgent::Running& task : agent.tasks) {
    const auto* const container = containers_.find({place, {task.framework, task.task->name}});
    if (container != nullptr) task.details = with_container_details(task.details, *container);
  }
  message = loop_.dispatcher().bodies().make(std::move(agent));
}

}  // namespace meseta::harness
