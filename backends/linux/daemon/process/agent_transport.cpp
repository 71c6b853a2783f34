#include "backends/linux/daemon/process/agent_transport.hpp"

#include <optional>

#include "api/earlier_changes.hpp"
#include "api/limitation.hpp"
#include "api/payload_priorities.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/daemon/transport/registration_size.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/store/held_framework.hpp"
#include "engine/event/messages.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta {

namespace {

// Adds the history of a running task's states to the agent's registration. The current state is
// included, because the registration has its details but not its source and reason.
void add_earlier_changes(std::span<const api::StateChange> all, RegisterAgent::Running& running) {
  if (all.empty() || all.back().state != running.state || is_terminal(running.state)) return;
  std::vector<api::StateChange> earlier;
  for (const api::StateChange& one : all)
    earlier.push_back({one.state, one.at, {}, {}, one.source, one.reason});
  TaskInfo info = *running.task;
  info.payload = api::with_earlier_changes(info.payload, earlier);
  running.task = make_ref(std::move(info));
}

}  // namespace

void AgentTransport::send(NodeId from, SessionId session, Body message) {
  if (message.is<Update>()) {
    StatusUpdate status = message.as<Update>().status;
    const std::string executor = status.details ? api::executor_in(status.details->known) : "";
    status.details = with_container({from, {status.framework, status.task}}, status.state,
                                    status.details, executor);
    add_warning(from, status);
    add_health_failure(from, status);
    add_hint(from, status);
    add_limitation(from, status);
    add_inspection(from, status);
    changes_.record(from, status);
    message = bodies_.make(Update{std::move(status)});
  } else if (message.is<RegisterAgent>()) {
    RegisterAgent agent = message.as<RegisterAgent>();
    for (RegisterAgent::Running& task : agent.tasks) {
      const TaskInfo& info = *task.task;
      const Text& executor = info.executor ? info.executor->name : info.name;
      task.details = with_container({from, {task.framework, info.name}}, task.state, task.details,
                                    executor.str());
      add_earlier_changes(changes_.of(from, {task.framework, info.name}), task);
    }
    changes_.add_to(from, agent.completed);
    // Restore the priorities of tasks that an earlier release has launched.
    api::restore_priorities(agent);
    // Apply held_framework.hpp here for a local master. For a remote master, its PeerSession does
    // so.
    hold_folder_frameworks(agent);
    fit_registration(agent);
    message = bodies_.make(std::move(agent));
  }
  next_.send(from, session, std::move(message));
}

Ref<StatusDetails> AgentTransport::with_container(const Key& task, TaskState state,
                                                  const Ref<StatusDetails>& details,
                                                  const std::string& executor) {
  if (auto facts = launcher_.find_container(task.first, task.second, executor)) {
    KnownContainer& known = tasks_[task];
    if (facts->executor.empty())
      facts->executor = executor.empty() ? known.facts.executor : executor;
    if (facts->ip.empty() && facts->networks.empty() && !ip6_.empty())
      facts->networks.push_back({.info = "{}", .addresses = {ip_, ip6_}});
    if (facts->ip.empty()) facts->ip = ip_;
    known = {.facts = *std::move(facts)};
  }
  const auto found = tasks_.find(task);
  if (found == tasks_.end()) return details;
  StatusDetails all = details ? *details : StatusDetails();
  all.known = api::with_container(all.known, found->second.facts);
  if (is_terminal(state) && !std::exchange(found->second.ended, true)) forget_later(task);
  return make_ref(std::move(all));
}

// Puts the container's warning into the message of TASK_STARTING and TASK_RUNNING. TASK_RUNNING
// gets it too, because many frameworks do not show TASK_STARTING.
void AgentTransport::add_warning(NodeId agent, StatusUpdate& status) const {
  const bool begins = status.state == TaskState::Starting || status.state == TaskState::Running;
  if (!begins || status.reason != StatusReason::None || !status.message.empty()) return;
  const auto known = tasks_.find({agent, {status.framework, status.task}});
  if (known == tasks_.end() || known->second.facts.warning.empty()) return;
  status.message = Text(api::kWarningPrefix + known->second.facts.warning);
}

void AgentTransport::add_health_failure(NodeId agent, StatusUpdate& status) const {
  if (status.reason != StatusReason::TaskHealthCheckStatusUpdated || !status.message.empty() ||
      !status.details || status.details->healthy.value_or(true))
    return;
  const auto known = tasks_.find({agent, {status.framework, status.task}});
  if (known != tasks_.end()) status.message = Text(known->second.facts.health_failure);
}

void AgentTransport::add_hint(NodeId agent, StatusUpdate& status) const {
  if (status.reason != StatusReason::ExecutorRegistrationTimeout &&
      status.reason != StatusReason::ExecutorReregistrationTimeout)
    return;
  const Ref<TaskInfo> task = find_task_(agent, {status.framework, status.task});
  if (task && !(task->executor && task->executor->custom)) return;
  status.message = Text(status.message.str() + registration_hint_);
}

void AgentTransport::add_limitation(NodeId agent, StatusUpdate& status) const {
  if (!api::has_limitation(status.reason) || status.source != StatusSource::Agent) return;
  const Ref<TaskInfo> task = find_task_(agent, {status.framework, status.task});
  if (!task) return;
  StatusDetails all = status.details ? *status.details : StatusDetails();
  all.known = api::with_limitation(all.known, status.reason, *task);
  status.details = make_ref(std::move(all));
}

void AgentTransport::add_inspection(NodeId agent, StatusUpdate& status) {
  const auto found = inspections_.find({agent, {status.framework, status.task}});
  if (found == inspections_.end() || status.state == TaskState::Starting) return;
  if (status.state != TaskState::Running || status.reason != StatusReason::None) {
    inspections_.erase(found);
    return;
  }
  StatusDetails all = status.details ? *status.details : StatusDetails();
  all.data = found->second;
  status.details = make_ref(std::move(all));
}

HostLauncher::Listener AgentTransport::listener() {
  return {.started =
              [this](NodeId agent, const TaskId& task) {
                keep_inspection({agent, task});
                return false;
              },
          .ended =
              [this](NodeId agent, const TaskEnded& end) {
                forget_inspection_later({agent, {end.framework, end.task}});
                return false;
              }};
}

void AgentTransport::keep_inspection(const Key& task) {
  inspections_.erase(task);
  const auto container = launcher_.find_started(task.first, task.second);
  if (!container) return;
  const auto text =
      read_file(container->folder + init_protocol::kDockerFile + keeper_protocol::kInspectionFile);
  if (text) inspections_.emplace(task, Text(*text));
}

// Queues the inspection output of an ended task for removal. Sending the final update normally
// removes it, but no final update is sent for the tasks of a framework that was removed.
void AgentTransport::forget_inspection_later(const Key& task) {
  if (!inspections_.contains(task)) return;
  inspected_ended_.push_back(task);
  if (inspected_ended_.size() <= kEndedMax) return;
  const Key& oldest = inspected_ended_.front();
  // Keep the entry if a newer task with the same name is running.
  if (!launcher_.find_started(oldest.first, oldest.second)) inspections_.erase(oldest);
  inspected_ended_.pop_front();
}

void AgentTransport::forget_later(const Key& task) {
  ended_.push_back(task);
  if (ended_.size() <= kEndedMax) return;
  const auto oldest = tasks_.find(ended_.front());
  ended_.pop_front();
  // Keep the entry if it belongs to a newer task with the same name that has not ended.
  if (oldest != tasks_.end() && oldest->second.ended) tasks_.erase(oldest);
}

}  // namespace meseta
