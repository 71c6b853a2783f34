#include "engine/agent/recovery.hpp"

#include <utility>
#include <variant>

#include "engine/agent/checkpoint.hpp"
#include "engine/agent/executors.hpp"
#include "engine/agent/launch.hpp"
#include "engine/agent/lending.hpp"
#include "engine/agent/operations.hpp"
#include "engine/agent/registration.hpp"
#include "engine/agent/tasks.hpp"
#include "engine/agent/updates.hpp"
#include "engine/agent/victims.hpp"
#include "engine/agent/volumes.hpp"
#include "engine/base/probe.hpp"

namespace meseta::agent {

namespace {

// The number of the process's incarnation forms the upper bits of an update's sequence number. This
// leaves 2^40 numbers for each incarnation.
constexpr unsigned kIncarnationShift = 40;

TaskStatus status_of(const StatusUpdate& update) {
  TaskStatus status;
  copy_status(update, status);
  return status;
}

// Takes over a task that the previous agent process launched and that may still be running.
void take_over(State& a, Slot slot, const Checkpoint::Task& known, const Turn& turn) {
  PROBE("agent: a task outlives the process that launched it");
  HostedTask& task = a.tasks[slot];
  task.phase = Phase::Launched;
  if (has_custom_executor(task)) {
    a.custom_executors.recover(task.framework, known.info, task.state == TaskState::Staging);
    for (const StatusUpdate& status : known.updates) {
      a.custom_executors.recover_heard(task.framework, *known.info, status.details);
    }
  } else {
    turn.out.recover(task.framework, task.name);
    if (known.started != Time{}) {
      a.supervisor.recover(slot, {.framework = task.framework, .task = known.info}, known.started);
    }
  }
  lend_again(a, *known.info);
  // The agent may have been restarted with fewer resources. A task that does not fit is killed.
  const LaunchError error =
      launch_error(a, task.framework, known.info->executor, true, *known.info->resources);
  if (error.reason != StatusReason::None) return kill_task(a, slot, {}, turn);
  allocate(a, task);
}

void recover_task(State& a, const TaskId& id, const Checkpoint::Task& known, const Turn& turn) {
  const Slot slot = a.tasks.admit(id.framework, known.info);
  HostedTask& task = a.tasks[slot];
  task.checkpoint = true;
  task.state = known.state();
  if (known.owner) learn_owner(a, id.framework, known.owner);
  if (const StatusUpdate* const latest = known.latest()) {
    a.tasks.describe(slot, lasting(latest->details));
    if (a.cluster.valid() || a.options.reports_times) a.tasks.reached(slot, latest->timestamp);
  }
  for (const StatusUpdate& status : known.updates) {
    task.stream =
        a.updates.push(task.stream, slot, status_of(status), status.uuid.low, turn.now).stream;
    if (is_external_framework(a.options.externals, id.framework))
      a.updates.use_long_retries(task.stream, turn.now);
  }
  if (known.preemption) recover_victim(a, slot, known.preemption, turn);
  const bool custom = has_custom_executor(task);
  if (is_terminal(task.state)) {
    if (!custom) turn.out.reap(id.framework, id.name);
    return;
  }
  if (!custom || a.executors.there(id.framework, known.info->executor->name)) {
    return take_over(a, slot, known, turn);
  }
  end_task(a, slot,
           {.timestamp = turn.now,
            .message = Text("The task's executor terminated before the agent restarted"),
            .state = task.state == TaskState::Staging ? TaskState::Dropped : TaskState::Gone,
            .reason = StatusReason::ExecutorTerminated},
           turn);
}

}  // namespace

void on_boot(State& a, const Boot& boot, const Turn& turn) {
  Checkpoint checkpoint;
  for (const Record& record : boot.records) checkpoint.apply(record);
  a.id = checkpoint.agent();
  a.cluster = checkpoint.cluster();
  a.id_durable = a.id.valid();
  a.updates =
      StatusUpdates({.retry = a.options.update_retry,
                     .retry_max = a.options.update_retry_max,
                     .first_ordinal = (std::uint64_t{boot.incarnation} << kIncarnationShift) + 1,
                     .externals = a.options.externals});
  if (checkpoint.resources()) recover_resources(a, *checkpoint.resources());
  for (const ExecutorAccepted& known : checkpoint.executors()) recover_executor(a, known, turn);
  for (const auto& [id, known] : checkpoint.tasks()) recover_task(a, id, known, turn);
  if (a.victims) kill_victims(a, turn);
  lend(a, {}, turn);
  if (a.id_durable) return;
  // No id is stored. So any recovered task belongs to an id that the previous process was told to
  // shut down, and must be killed.
  kill_silently(a, {}, turn);
  static_cast<void>(await_last_tasks(a, turn));
}

void on_stored(State& a, const Stored& report, const Turn& turn) {
  for (Journal::Entry& entry : a.journal.stored(report.ticket)) {
    if (auto* const updated = std::get_if<TaskUpdated>(&entry.record)) {
      const StatusUpdate& status = updated->status;
      const Ref<TaskInfo> task = a.tasks[entry.task].info;
      queue_status(a, entry.task, status_of(status), status.uuid.low, turn);
      if (is_terminal(status.state) && !(task->executor && task->executor->custom)) {
        turn.out.reap(status.framework, status.task);
      }
    } else if (std::holds_alternative<TaskAccepted>(entry.record)) {
      if (a.tasks[entry.task].phase == Phase::Waiting) launch_task(a, entry.task, turn);
    } else if (std::holds_alternative<AgentResources>(entry.record)) {
      a.resources_storing = false;
      if (a.volumes) on_volumes_stored(a);
      send_new_outcomes(a, turn);
    } else if (std::holds_alternative<AgentIdentity>(entry.record)) {
      a.id_storing = false;
      a.id_durable = true;
      if (a.standing == Standing::Storing) finish_registration(a, turn);
    }
  }
  handle_executor_reports(a, turn);
}

void on_store_failed(State& a, const StoreFailed& report, const Turn& turn) {
  if (!a.journal.failed(report.ticket)) return;
  // Reconnect to the master. The next registration retries the failed writes.
  disconnect(a, turn);
  a.link.restart(turn.now, turn.out);
}

}  // namespace meseta::agent
