#include "engine/agent/tasks.hpp"

#include <algorithm>
#include <utility>

#include "engine/agent/executors.hpp"
#include "engine/agent/lending.hpp"
#include "engine/agent/registration.hpp"
#include "engine/agent/updates.hpp"
#include "engine/agent/victims.hpp"

namespace meseta::agent {

namespace {

// Adjusts a terminal status with causes that only the agent knows: a drain, a failed health check
// or an expired deadline.
void add_end_cause(const HostedTask& task, TaskStatus& status) {
  if (task.drained && status.state == TaskState::Killed)
    status.reason = StatusReason::AgentDraining;
  const Ref<Supervision>& supervision = task.info->supervision;
  if (!supervision || has_custom_executor(task) || status.source != StatusSource::Executor) return;
  status.details = details_of(*supervision, task.unhealthy ? std::optional(false) : std::nullopt);
  if (!task.overdue || status.state != TaskState::Killed) return;
  status.state = TaskState::Failed;
  status.reason = StatusReason::MaxCompletionTimeReached;
}

// If a drain has killed the task and will mark the agent as gone, changes the state to
// TASK_GONE_BY_OPERATOR. Only partition-aware frameworks understand this state.
void mark_gone_if_drained(const State& a, const HostedTask& task, TaskStatus& status) {
  if (!task.drained || status.state != TaskState::Killed || !a.drain || !a.drain->mark_gone) return;
  const Ref<FrameworkInfo> owner = a.owners.find(task.framework);
  if (owner && owner->partition_aware) status.state = TaskState::GoneByOperator;
}

// Asks the launcher or the custom executor to stop the task. Returns false if the task was never
// sent to its custom executor.
bool request_end(State& a, const HostedTask& task, std::optional<Duration> grace,
                 const Turn& turn) {
  const Duration own = task.info->kill_grace;
  if (a.drain && a.drain->grace_max) grace = std::min(grace.value_or(own), *a.drain->grace_max);
  if (has_custom_executor(task)) {
    return a.custom_executors.kill(task.framework, *task.info, grace, turn.now, turn.out);
  }
  turn.out.kill(task.framework, task.name, grace.value_or(own));
  return true;
}

// Handles another kill of a task that is already being killed. The launcher keeps the earlier of
// the two deadlines. A kill without a grace period does not change the deadline, because masters
// and schedulers retry kills in that form.
void kill_again(State& a, const HostedTask& task, std::optional<Duration> grace, const Turn& turn) {
  if (task.muted || (!grace && !has_custom_executor(task))) return;
  request_end(a, task, grace, turn);
  handle_executor_reports(a, turn);
}

// Releases the resources of a task that has ended or will never run. If it was the last task of its
// executor, the executor's resources are released too.
void release(State& a, Slot slot, const Turn& turn) {
  HostedTask& task = a.tasks[slot];
  task.phase = Phase::Ended;
  if (a.victims) release_victim(a, slot, turn);
  if (!task.holds) return;
  task.holds = false;
  a.inventory.release(*task.info->resources);
  if (!task.info->resources->simple()) take_back_unused(a, turn);
  if (task.info->executor) leave_executor(a, {task.framework, task.info->executor, 0}, turn);
}

void kill_task_silently(State& a, Slot slot, const Turn& turn) {
  HostedTask& task = a.tasks[slot];
  task.muted = true;
  if (task.stream != StatusUpdates::kNone) {
    a.updates.drop(task.stream);
    task.stream = StatusUpdates::kNone;
  }
  a.journal.drop(slot);
  if (task.phase == Phase::Waiting) release(a, slot, turn);
  if (task.phase == Phase::Ended) return forget_task(a, slot, turn);
  if (task.killed) return;
  task.killed = true;
  a.supervisor.end(slot, turn.out);
  // A task of a custom executor ends when the caller shuts the executor down.
  if (has_custom_executor(task)) return;
  turn.out.kill(task.framework, task.name, task.info->kill_grace);
}

}  // namespace

void on_kill_task(State& a, const KillTask& message, const Turn& turn) {
  // A kill for an unknown task is ignored. Either the master already has an update for the task, or
  // it notices that the task is missing when the agent registers.
  const Slot slot = a.tasks.find(message.framework, message.task);
  if (slot == kNoSlot) return;
  if (message.preemption) return preempt_task(a, slot, message.preemption, turn);
  const HostedTask& task = a.tasks[slot];
  if (task.killed && task.phase == Phase::Launched) return kill_again(a, task, message.grace, turn);
  kill_task(a, slot, message.grace, turn);
}

void on_shutdown_framework(State& a, const ShutdownFramework& message, const Turn& turn) {
  kill_silently(a, message.framework, turn);
  arm_retry(a, turn);
}

void on_drain(State& a, const Drain& message, const Turn& turn) {
  a.drain.reset();
  if (message.over) return;
  a.drain = message.terms;
  for (const Slot slot : a.tasks.ordered()) {
    HostedTask& task = a.tasks[slot];
    if (task.killed || task.phase == Phase::Ended) continue;
    if (std::count(message.spared.begin(), message.spared.end(), task.framework) > 0) continue;
    task.drained = true;
    kill_task(a, slot, {}, turn);
  }
}

void on_deadline(State& a, Slot slot, const Turn& turn) {
  a.tasks[slot].overdue = true;
  kill_task(a, slot, Duration{}, turn);
}

void kill_task(State& a, Slot slot, std::optional<Duration> grace, const Turn& turn) {
  HostedTask& task = a.tasks[slot];
  if (task.phase == Phase::Waiting) {
    release(a, slot, turn);
    TaskStatus status{.timestamp = turn.now,
                      .message = Text("The task was killed before it was launched"),
                      .state = TaskState::Killed,
                      .reason = task.drained ? StatusReason::AgentDraining
                                             : StatusReason::TaskKilledDuringLaunch};
    mark_gone_if_drained(a, task, status);
    if (a.victims) add_preemption_cause(a, slot, status);
    report_status(a, slot, std::move(status), turn);
    return kill_group(a, slot, turn);
  }
  if (task.killed || task.phase == Phase::Ended) return;
  task.killed = true;
  a.supervisor.end(slot, turn.out);
  const bool custom = has_custom_executor(task);
  if (!custom && !task.overdue) report_transition(a, slot, TaskState::Killing, turn);
  const bool given = request_end(a, task, grace, turn);
  if (!custom) return;
  handle_executor_reports(a, turn);
  // If the executor has received the group, the executor kills the group's other tasks.
  if (!given) kill_group(a, slot, turn);
}

void kill_group(State& a, Slot ended, const Turn& turn) {
  const FrameworkId framework = a.tasks[ended].framework;
  const Ref<TaskGroup> group = a.tasks[ended].info->group;
  if (!group) return;
  for (const Text& name : group->tasks) {
    const Slot slot = a.tasks.find(framework, name);
    // Compare the group too, because a newer task may have reused the name.
    if (slot == kNoSlot || slot == ended || !(a.tasks[slot].info->group == group)) continue;
    kill_task(a, slot, {}, turn);
  }
}

void kill_silently(State& a, std::optional<FrameworkId> framework, const Turn& turn) {
  for (const Slot slot : a.tasks.ordered()) {
    if (!framework || a.tasks[slot].framework == *framework) kill_task_silently(a, slot, turn);
  }
  a.custom_executors.shut_down(framework, turn.now, turn.out);
}

void end_task(State& a, Slot slot, TaskStatus status, const Turn& turn) {
  HostedTask& task = a.tasks[slot];
  a.supervisor.end(slot, turn.out);
  release(a, slot, turn);
  if (task.muted) {
    forget_task(a, slot, turn);
    return register_if_empty(a, turn);
  }
  add_end_cause(task, status);
  mark_gone_if_drained(a, task, status);
  if (a.victims) add_preemption_cause(a, slot, status);
  const bool succeeded = status.state == TaskState::Finished;
  const Ref<TaskInfo> info = task.info;
  report_status(a, slot, std::move(status), turn);
  if (info->group && !succeeded && !info->executor->custom) kill_group(a, slot, turn);
}

void forget_task(State& a, Slot slot, const Turn& turn) {
  const HostedTask& task = a.tasks[slot];
  // A task that was killed by a shutdown is listed as completed only if the cluster has an id,
  // because recorded simulations do not list such tasks.
  if (!task.muted || a.cluster.valid()) {
    const TaskState end = is_terminal(task.state) ? task.state : TaskState::Killed;
    a.completed.add({task.framework, task.info, end}, a.options.completed_tasks_max);
    ++a.ends[static_cast<std::size_t>(end)];
  }
  if (task.checkpoint) {
    a.journal.note(TaskForgotten{task.framework, task.name}, turn.out);
    if (task.muted && !has_custom_executor(task)) turn.out.reap(task.framework, task.name);
  }
  if (a.victims) a.victims->hosted.erase(slot);
  a.tasks.forget(slot);
}

}  // namespace meseta::agent
