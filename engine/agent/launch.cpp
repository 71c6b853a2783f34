#include "engine/agent/launch.hpp"

#include <algorithm>

#include "engine/agent/executors.hpp"
#include "engine/agent/tasks.hpp"
#include "engine/agent/updates.hpp"
#include "engine/agent/victims.hpp"
#include "engine/agent/volumes.hpp"
#include "engine/base/probe.hpp"

namespace meseta::agent {

namespace {

void prepare(State& a, Slot slot, bool checkpoint, const Ref<FrameworkInfo>& owner,
             const Turn& turn) {
  HostedTask& task = a.tasks[slot];
  if (allocate(a, task) && task.info->executor->custom) {
    const ExecutorAccepted executor{task.framework, task.info->executor, owner};
    a.custom_executors.prepare(executor, checkpoint);
    if (checkpoint) a.journal.save(Journal::kExecutor, executor, turn.out);
  }
  if (a.victims) a.victims->past.record_launch(task.framework, task.info->resources->scalars());
  task.phase = Phase::Waiting;
  task.checkpoint = checkpoint;
  if (!checkpoint) return launch_task(a, slot, turn);
  a.journal.save(slot, TaskAccepted{task.framework, task.info, {}, a.owners.find(task.framework)},
                 turn.out);
}

RunTask run_of(const State& a, const HostedTask& task) {
  return {.framework = task.framework,
          .task = task.info,
          .checkpoint = task.checkpoint,
          .owner = a.owners.find(task.framework)};
}

void drop(State& a, Slot slot, const LaunchError& error, const Turn& turn) {
  report_status(a, slot,
                {.timestamp = turn.now,
                 .message = Text(error.why),
                 .state = TaskState::Dropped,
                 .reason = error.reason},
                turn);
}

// Returns why the resources `needed` are not available. Volumes in use are checked separately,
// because the inventory treats a resized volume as a different volume.
LaunchError resources_error(const State& a, const Resources& needed) {
  const LaunchError error = a.inventory.launch_error(needed);
  if (needed.simple() || !a.volumes || error.reason != StatusReason::None) return error;
  const Resources volumes = needed.persistent_volumes().non_shared();
  if (volumes.empty() || !volumes_in_use(a, volumes)) return {};
  return {StatusReason::ResourcesUnknown, "A task that has not ended yet uses the task's volume"};
}

}  // namespace

void on_run_task(State& a, const RunTask& message, const Turn& turn) {
  const Ref<TaskInfo>& info = message.task;
  if (info->agent != a.id) return;
  // Ignore a duplicate. The master resends the launch on a new session.
  if (a.tasks.find(message.framework, info->name) != kNoSlot) return;

  learn_owner(a, message.framework, message.owner);
  const Slot slot = a.tasks.admit(message.framework, info);
  const LaunchError error =
      launch_error(a, message.framework, info->executor, message.new_executor, *info->resources);
  if (error.reason == StatusReason::None) {
    return prepare(a, slot, message.checkpoint, message.owner, turn);
  }
  drop(a, slot, error, turn);
  if (message.new_executor) a.executors.miss(message.framework, info->executor);
  send_exited_executors(a, turn);
}

void on_run_task_group(State& a, const RunTaskGroup& message, const Turn& turn) {
  std::vector<Slot> slots;
  Resources needed;
  for (const Ref<TaskInfo>& info : message.tasks) {
    if (info->agent != a.id || a.tasks.find(message.framework, info->name) != kNoSlot) continue;
    slots.push_back(a.tasks.admit(message.framework, info));
    needed += *info->resources;
  }
  if (slots.empty()) return;
  learn_owner(a, message.framework, message.owner);
  const Ref<ExecutorInfo>& executor = message.tasks.front()->executor;
  const LaunchError error =
      slots.size() < message.tasks.size()
          ? LaunchError{StatusReason::TaskGroupInvalid,
                        "The agent still has a task with the name of one of the group"}
          : launch_error(a, message.framework, executor, message.new_executor, needed);
  for (const Slot slot : slots) {
    if (error.reason == StatusReason::None) {
      prepare(a, slot, message.checkpoint, message.owner, turn);
    } else {
      drop(a, slot, error, turn);
    }
  }
  if (error.reason == StatusReason::None) return;
  if (message.new_executor) a.executors.miss(message.framework, executor);
  send_exited_executors(a, turn);
}

void learn_owner(State& a, FrameworkId framework, const Ref<FrameworkInfo>& owner) {
  if (!a.cluster.valid() || !owner || a.owners.find(framework).same(owner)) return;
  a.owners.learn(framework, owner, [&a](FrameworkId known) {
    const std::vector<Slot> tasks = a.tasks.ordered();
    const std::vector<RegisterAgent::Hosted> executors = a.executors.list();
    const std::vector<CompletedTask> completed = a.completed.list();
    const auto matches = [&](const auto& one) { return one.framework == known; };
    return std::any_of(executors.begin(), executors.end(), matches) ||
           std::any_of(completed.begin(), completed.end(), matches) ||
           std::any_of(tasks.begin(), tasks.end(),
                       [&](Slot slot) { return matches(a.tasks[slot]); });
  });
}

void on_missed_tasks(State& a, const MissedTasks& message, const Turn& turn) {
  for (const MissedTasks::Missed& missed : message.tasks) {
    if (a.tasks.find(missed.framework, missed.task->name) != kNoSlot) continue;
    PROBE("agent: asked about a task that it never had");
    const Slot slot = a.tasks.admit(missed.framework, missed.task);
    drop(a, slot, {StatusReason::Reconciliation, "The agent does not know of the task"}, turn);
    kill_group(a, slot, turn);
  }
}

// The agent repeats checks that the master has made, for two reasons. The master may already offer
// the resources of tasks that are still terminating after their framework was shut down. Also, an
// executor may have ended without the master knowing it yet.
LaunchError launch_error(const State& a, FrameworkId framework, const Ref<ExecutorInfo>& executor,
                         bool new_executor, const Resources& needed) {
  if (a.drain) return {StatusReason::AgentDraining, "The agent is draining"};
  if (!executor || a.executors.there(framework, executor->name)) {
    return resources_error(a, needed);
  }
  if (new_executor) return resources_error(a, needed + executor->resources);
  return {StatusReason::ExecutorTerminated, "The task's executor has terminated"};
}

bool allocate(State& a, HostedTask& task) {
  const Ref<ExecutorInfo>& executor = task.info->executor;
  const bool is_first = executor && a.executors.enter(task.framework, executor);
  if (is_first) a.inventory.allocate(executor->resources);
  a.inventory.allocate(*task.info->resources);
  task.holds = true;
  return is_first;
}

void launch_task(State& a, Slot slot, const Turn& turn) {
  HostedTask& task = a.tasks[slot];
  task.phase = Phase::Launched;
  if (has_custom_executor(task)) {
    if (a.custom_executors.assign(task.framework, task.info, turn.now, turn.out)) {
      a.executors.enter(task.framework, task.info->executor);
    }
    return handle_executor_reports(a, turn);
  }
  // Launch before reporting, so that the update can include the container's id.
  turn.out.launch(run_of(a, task));
  report_transition(a, slot, TaskState::Starting, turn);
}

std::vector<RunTask> launched(const State& a) {
  std::vector<RunTask> all = a.custom_executors.launched(a.id);
  for (const Slot slot : a.tasks.ordered()) {
    const HostedTask& task = a.tasks[slot];
    if (task.phase != Phase::Launched || has_custom_executor(task)) continue;
    all.push_back(run_of(a, task));
  }
  return all;
}

}  // namespace meseta::agent
