#include "engine/master/updates.hpp"

#include <utility>

#include "engine/base/probe.hpp"
#include "engine/master/agent_calls.hpp"
#include "engine/master/announce.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/tasks.hpp"

namespace meseta::master {

namespace {

TaskState without_partitions(TaskState state) {
  switch (state) {
    case TaskState::Dropped:
    case TaskState::Unreachable:
    case TaskState::Gone:
    case TaskState::GoneByOperator:
    case TaskState::Unknown:
      return TaskState::Lost;
    default:
      return state;
  }
}

// Tells the allocator whether the task's GPU cards have failed or are working. A failure after the
// task's start counts only for namespaces. Programs fail for many reasons, and other frameworks may
// rely on how their cards are packed.
void report_cards(State& m, const TaskRecord& task, const StatusUpdate& status) {
  const AgentId agent = m.agents[task.agent].id;
  // For a namespace, check latest_state, because the task's resources are offered again as soon as
  // that state is terminal.
  const bool has_failed = m.frameworks[task.framework].is_namespace()
                              ? status.latest_state == TaskState::Failed && !is_terminal(task.state)
                              : status.reason == StatusReason::ContainerLaunchFailed;
  if (has_failed) {
    m.allocator->note_failed_cards(agent, task.info->resources->cards());
  } else if (status.latest_state == TaskState::Running && task.state != TaskState::Running &&
             m.allocator->suspect_cards(agent) != nullptr) {
    m.allocator->note_working_cards(agent, task.info->resources->cards());
  }
}

// Applies a status update to the task's record. The record gets the agent's latest state, even if
// the framework receives the update for that state only later.
void apply_status(State& m, Slot task, const StatusUpdate& status, Time now) {
  TaskRecord& record = m.tasks[task];
  const bool repeated = status.uuid.valid() && status.uuid == record.status_uuid &&
                        status.latest_state == record.state;
  if (!repeated && status.latest_state != TaskState::Finished) report_cards(m, record, status);
  record.status_state = status.state;
  record.status_uuid = status.uuid;
  record.has_status = true;
  set_state(m, task, status.latest_state, now);
  if (!repeated) announce_update(m, task, status);
  if (Ref<StatusDetails> details = lasting(status.details)) {
    m.details[task] = std::move(details);
  } else if (!m.details.empty()) {
    m.details.erase(task);
  }
}

// Rewrites a TASK_KILLED update of a preempted task as TASK_GONE. An agent of an earlier release
// does not know that the kill was a preemption.
StatusUpdate as_preempted(StatusUpdate status, const PreemptionCause& cause) {
  status.latest_state = TaskState::Gone;
  if (status.state != TaskState::Killed) return status;
  status.state = TaskState::Gone;
  status.source = StatusSource::Agent;
  status.reason = StatusReason::ContainerPreempted;
  status.message = cause.message();
  return status;
}

}  // namespace

void adapt_status(const FrameworkInfo& framework, StatusUpdate& status) {
  if (framework.partition_aware) return;
  status.state = without_partitions(status.state);
  status.latest_state = without_partitions(status.latest_state);
  if (status.reason == StatusReason::AgentRemovedByOperator) {
    status.reason = StatusReason::AgentRemoved;
  }
}

void tell(State& m, Slot framework, StatusUpdate status, const Turn& turn) {
  const FrameworkRecord& record = m.frameworks[framework];
  if (record.state != FrameworkState::Connected) return;
  adapt_status(*record.info, status);
  ++m.stats.updates_forwarded;
  turn.out.send(record.session, UpdateForward{std::move(status)});
}

Time time_of(const State& m, AgentId agent, TaskState state, Time now) {
  return state == TaskState::Unreachable ? m.registry.agent(agent)->unreachable_since : now;
}

void tell_of(State& m, Slot task, TaskState state, StatusReason reason, const Text& message,
             const Turn& turn) {
  const TaskRecord& record = m.tasks[task];
  const Ref<StatusDetails>* const details = m.details.find(task);
  tell(m, record.framework,
       {.framework = m.frameworks[record.framework].id,
        .agent = m.agents[record.agent].id,
        .task = record.name,
        .timestamp = time_of(m, m.agents[record.agent].id, state, turn.now),
        .state = state,
        .latest_state = state,
        .reason = reason,
        .message = message,
        .details = details == nullptr ? nullptr : *details},
       turn);
}

void on(State& m, const Update& message, Slot agent, const Turn& turn) {
  const StatusUpdate& status = message.status;
  AgentRecord& sender = m.agents[agent];
  ++m.stats.updates;
  // Ignore updates from an agent that is not registered. It resends them after it has registered.
  if (sender.state != AgentState::Registered || status.agent != sender.id) {
    ++m.stats.ignored;
    return;
  }
  // Ignore updates for a removed framework. The agent has been told to shut that framework down, or
  // will be told when it reregisters.
  const Slot framework = m.frameworks.find(status.framework);
  if (framework == kNoSlot) {
    ++m.stats.ignored;
    return;
  }
  const Slot task = m.tasks.find(framework, status.task);
  if (task != kNoSlot && m.tasks[task].agent != agent) {
    PROBE("master: an update of a task whose id is in use on another agent");
    // Another agent runs a task with the same name, and the master has killed the task on this
    // agent. The master acknowledges the update itself and does not forward it.
    if (status.uuid.valid()) {
      turn.out.send(sender.session, AckForward{status.framework, status.task, status.uuid});
    }
    return;
  }
  if (m.preemption && status.latest_state == TaskState::Killed && task != kNoSlot) {
    if (const Ref<PreemptionCause> cause = preemption_of(m, task)) {
      --m.stats.updates;
      return on(m, Update{as_preempted(status, *cause)}, agent, turn);
    }
  }
  if (task != kNoSlot) apply_status(m, task, status, turn.now);
  tell(m, framework, status, turn);
  // An update without a uuid is never acknowledged, so complete the task immediately.
  if (task != kNoSlot && !status.uuid.valid() && is_terminal(status.state)) {
    complete_task(m, task, turn.now);
    check_drained(m, agent, turn);
  }
}

void on(State& m, const Ack& call, Slot framework, const Turn& turn) {
  const Slot agent = m.agents.find(call.agent);
  // Ignore an acknowledgement that cannot be forwarded. The agent will resend its update.
  if (agent == kNoSlot || m.agents[agent].state != AgentState::Registered || !call.uuid.valid()) {
    ++m.stats.ignored;
    return;
  }
  const Slot task = m.tasks.find(framework, call.task);
  if (task != kNoSlot && m.tasks[task].agent == agent) {
    const TaskRecord& record = m.tasks[task];
    if (record.status_uuid == call.uuid && is_terminal(record.status_state)) {
      complete_task(m, task, turn.now);
    }
  }
  ++m.stats.acks_forwarded;
  turn.out.send(m.agents[agent].session,
                AckForward{m.frameworks[framework].id, call.task, call.uuid});
  check_drained(m, agent, turn);
}

}  // namespace meseta::master
