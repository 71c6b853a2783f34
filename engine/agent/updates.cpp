#include "engine/agent/updates.hpp"

#include <utility>

#include "engine/agent/tasks.hpp"
#include "engine/base/probe.hpp"

namespace meseta::agent {

namespace {

StatusUpdate update_of(AgentId agent, const HostedTask& task, const TaskStatus& status,
                       std::uint64_t ordinal) {
  StatusUpdate update{.framework = task.framework,
                      .agent = agent,
                      .task = task.name,
                      .uuid = update_uuid(agent, task, ordinal),
                      .latest_state = task.state};
  copy_status(status, update);
  return update;
}

// Returns the details without the health result, because health is not checked while a task is
// starting or being killed.
Ref<StatusDetails> without_health(const Ref<StatusDetails>& details) {
  if (!details || !details->healthy) return details;
  StatusDetails rest = *details;
  rest.healthy.reset();
  return lasting(make_ref(std::move(rest)));
}

}  // namespace

void on_ack(State& a, const AckForward& message, const Turn& turn) {
  const Slot slot = a.tasks.find(message.framework, message.task);
  if (slot == kNoSlot) return;
  HostedTask& task = a.tasks[slot];
  if (task.stream == StatusUpdates::kNone) return;
  const std::uint64_t ordinal = a.updates.ordinal(task.stream);
  if (message.uuid != update_uuid(a.id, task, ordinal)) {
    PROBE("agent: an update is acknowledged twice");
    return;
  }

  a.custom_executors.delivered(task.framework, *task.info, a.updates.head(task.stream).details);
  const auto left = a.updates.acknowledge(task.stream, ordinal, turn.now);
  if (left == StatusUpdates::Acknowledged::Send) send_head(a, task.stream, turn);
  if (left == StatusUpdates::Acknowledged::Empty) {
    task.stream = StatusUpdates::kNone;
    a.supervisor.acknowledged(slot);
  }
  if (task.stream == StatusUpdates::kNone && is_terminal(task.state)) {
    forget_task(a, slot, turn);
  } else if (task.checkpoint) {
    a.journal.note(TaskAcknowledged{task.framework, task.name}, turn.out);
  }
  arm_retry(a, turn);
}

void on_retry_alarm(State& a, const Turn& turn) {
  a.retry_armed = kTimeMax;
  send_due_updates(a, turn);
}

void report_status(State& a, Slot slot, TaskStatus status, const Turn& turn) {
  const std::uint64_t ordinal = a.updates.draw();
  const HostedTask& task = a.tasks[slot];
  if (!task.checkpoint) return queue_status(a, slot, std::move(status), ordinal, turn);
  StatusUpdate update = update_of(a.id, task, status, ordinal);
  update.latest_state = status.state;
  a.journal.save(slot, TaskUpdated{std::move(update)}, turn.out);
}

bool reports_transitions(const State& a, FrameworkId framework) {
  return a.options.reports_transitions || is_external_framework(a.options.externals, framework);
}

void report_transition(State& a, Slot slot, TaskState state, const Turn& turn) {
  if (!reports_transitions(a, a.tasks[slot].framework)) return;
  report_status(a, slot,
                {.timestamp = turn.now,
                 .state = state,
                 .source = StatusSource::Executor,
                 .details = without_health(a.tasks.details(slot))},
                turn);
}

void queue_status(State& a, Slot slot, TaskStatus status, std::uint64_t ordinal, const Turn& turn) {
  HostedTask& task = a.tasks[slot];
  if ((a.cluster.valid() || a.options.reports_times) && task.state != status.state)
    a.tasks.reached(slot, status.timestamp);
  task.state = status.state;
  a.tasks.describe(slot, lasting(status.details));
  a.custom_executors.acknowledge(task.framework, *task.info, status.details, turn.out);
  const auto pushed = a.updates.push(task.stream, slot, std::move(status), ordinal, turn.now);
  task.stream = pushed.stream;
  if (is_external_framework(a.options.externals, task.framework))
    a.updates.use_long_retries(task.stream, turn.now);
  if (!pushed.send) return;
  send_head(a, pushed.stream, turn);
  arm_retry(a, turn);
}

void send_head(State& a, StatusUpdates::Stream stream, const Turn& turn) {
  if (a.updates.task(stream) >= Outcomes::kFirst) {
    return turn.out.send(a.link.session(),
                         OperationUpdate{a.outcomes[a.updates.task(stream)].status});
  }
  const HostedTask& task = a.tasks[a.updates.task(stream)];
  turn.out.send(a.link.session(),
                Update{update_of(a.id, task, a.updates.head(stream), a.updates.ordinal(stream))});
}

void send_due_updates(State& a, const Turn& turn) {
  for (auto stream = a.updates.take_due(turn.now); stream != StatusUpdates::kNone;
       stream = a.updates.take_due(turn.now)) {
    send_head(a, stream, turn);
  }
  arm_retry(a, turn);
}

void arm_retry(State& a, const Turn& turn) {
  const Time due = a.updates.due();
  if (due == a.retry_armed) return;
  a.retry_armed = due;
  if (due == kTimeMax) return turn.disarm(AlarmKind::Retry, 0);
  turn.arm(AlarmKind::Retry, 0, due);
}

}  // namespace meseta::agent
