#include "engine/agent/reports.hpp"

#include "engine/agent/executors.hpp"
#include "engine/agent/tasks.hpp"
#include "engine/agent/updates.hpp"
#include "engine/base/check.hpp"

namespace meseta::agent {

namespace {

// Returns the terminal status for a task that an earlier agent process checkpointed, but that the
// launcher does not know. `state` is the task's last known state.
TaskStatus lost_status(TaskState state, Time now) {
  if (state == TaskState::Staging || state == TaskState::Starting) {
    return {.timestamp = now,
            .message = Text("The agent was restarted before it launched the task"),
            .state = TaskState::Dropped,
            .reason = StatusReason::AgentRestarted};
  }
  return {.timestamp = now,
          .message = Text("The task did not outlive the agent's process"),
          .state = TaskState::Gone,
          .reason = StatusReason::ExecutorReregistrationTimeout};
}

}  // namespace

void on_task_started(State& a, const TaskStarted& report, const Turn& turn) {
  const Slot slot = a.tasks.find(report.framework, report.task);
  if (slot == kNoSlot) return a.custom_executors.on_started(report);
  if (a.tasks[slot].muted) return;
  const HostedTask& task = a.tasks[slot];
  const Ref<Supervision> supervision = task.info->supervision;
  // True if TASK_KILLING has already been reported, so that TASK_RUNNING must not follow.
  const bool late = task.killed && reports_transitions(a, task.framework);
  // Do not report TASK_RUNNING again for a recovered task that was already running.
  if (!late && (task.state == TaskState::Staging || task.state == TaskState::Starting)) {
    report_status(a, slot,
                  {.timestamp = turn.now,
                   .state = TaskState::Running,
                   .source = StatusSource::Executor,
                   .details = supervision ? details_of(*supervision) : nullptr},
                  turn);
  }
  if (!supervision || task.killed) return;
  a.supervisor.begin(slot, {.framework = task.framework, .task = task.info}, turn.now, turn.out);
}

void on_task_ended(State& a, const TaskEnded& report, const Turn& turn) {
  CHECK(is_terminal(report.state));
  const Slot slot = a.tasks.find(report.framework, report.task);
  if (slot == kNoSlot) {
    if (a.custom_executors.ended(report, turn.now, turn.out)) {
      handle_executor_reports(a, turn);
    }
    return;
  }
  const HostedTask& task = a.tasks[slot];
  if (task.phase != Phase::Launched) return;
  if (report.state == TaskState::Gone && report.reason == StatusReason::None) {
    return end_task(a, slot, lost_status(task.state, turn.now), turn);
  }
  end_task(
      a, slot,
      {.timestamp = turn.now,
       .message = report.message,
       .state = report.state,
       .source = report.reason == StatusReason::None ? StatusSource::Executor : StatusSource::Agent,
       .reason = report.reason},
      turn);
}

void on_task_checked(State& a, const TaskChecked& report, const Turn& turn) {
  const Slot slot = a.tasks.find(report.framework, report.task);
  if (slot == kNoSlot) return;
  const auto change = a.supervisor.hear(slot, report, turn.now, turn.out);
  if (!change) return;
  report_status(a, slot,
                {.timestamp = turn.now,
                 .state = TaskState::Running,
                 .source = StatusSource::Executor,
                 .reason = change->reason,
                 .details = change->details},
                turn);
  if (!change->hopeless) return;
  a.tasks[slot].unhealthy = true;
  kill_task(a, slot, {}, turn);
}

}  // namespace meseta::agent
