#include "backends/linux/daemon/process/agent_transport.hpp"

#include <optional>

#include "api/payload_priorities.hpp"
#include "backends/linux/daemon/transport/registration_size.hpp"
#include "backends/linux/io/store/held_framework.hpp"
#include "engine/event/messages.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta {

void AgentTransport::send(NodeId from, SessionId session, Body message) {
  if (message.is<Update>()) {
    StatusUpdate status = message.as<Update>().status;
    const std::string executor = status.details ? api::executor_in(status.details->known) : "";
    status.details =
        completed({from, {status.framework, status.task}}, status.state, status.details, executor);
    add_warning(from, status);
    add_health_failure(from, status);
    if (status.reason == StatusReason::ExecutorRegistrationTimeout ||
        status.reason == StatusReason::ExecutorReregistrationTimeout)
      status.message = Text(status.message.str() + registration_hint_);
    changes_.note(from, status);
    message = bodies_.make(Update{std::move(status)});
  } else if (message.is<RegisterAgent>()) {
    RegisterAgent agent = message.as<RegisterAgent>();
    for (RegisterAgent::Running& task : agent.tasks) {
      const TaskInfo& info = *task.task;
      const Text& executor = info.executor ? info.executor->name : info.name;
      task.details =
          completed({from, {task.framework, info.name}}, task.state, task.details, executor.str());
    }
    changes_.add_to(from, agent.completed);
    api::restore_priorities(agent);  // Of tasks that an earlier release has launched.
    hold_folder_frameworks(agent);   // For a master in this process.
    fit_registration(agent);
    message = bodies_.make(std::move(agent));
  }
  next_.send(from, session, std::move(message));
}

Ref<StatusDetails> AgentTransport::completed(const Key& task, TaskState state,
                                             const Ref<StatusDetails>& details,
                                             const std::string& executor) {
  if (auto facts = launcher_.find_container(task.first, task.second, executor)) {
    Known& its = tasks_[task];
    if (facts->executor.empty()) facts->executor = executor.empty() ? its.facts.executor : executor;
    if (facts->ip.empty()) facts->ip = ip_;
    its = {.facts = *std::move(facts)};
  }
  const auto found = tasks_.find(task);
  if (found == tasks_.end()) return details;
  StatusDetails all = details ? *details : StatusDetails();
  all.known = api::with_container(all.known, found->second.facts);
  if (is_terminal(state) && !std::exchange(found->second.ended, true)) forget_later(task);
  return make_ref(std::move(all));
}

// Also to TASK_RUNNING, because many frameworks show nothing of TASK_STARTING.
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

void AgentTransport::forget_later(const Key& task) {
  ended_.push_back(task);
  if (ended_.size() <= kEndedMax) return;
  const auto oldest = tasks_.find(ended_.front());
  ended_.pop_front();
  // A later task may have the same name.
  if (oldest != tasks_.end() && oldest->second.ended) tasks_.erase(oldest);
}

}  // namespace meseta
