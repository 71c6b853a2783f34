#include "engine/agent/dispatch.hpp"

#include "engine/agent/deferral.hpp"
#include "engine/agent/executors.hpp"
#include "engine/agent/launch.hpp"
#include "engine/agent/lending.hpp"
#include "engine/agent/operations.hpp"
#include "engine/agent/recovery.hpp"
#include "engine/agent/registration.hpp"
#include "engine/agent/reports.hpp"
#include "engine/agent/tasks.hpp"
#include "engine/agent/updates.hpp"
#include "engine/agent/victims.hpp"
#include "engine/agent/volumes.hpp"
#include "engine/event/kind.hpp"

namespace meseta::agent {

namespace {

void dispatch_alarm(State& a, const Alarm& alarm, const Turn& turn) {
  switch (static_cast<AlarmKind>(alarm.kind)) {
    case AlarmKind::Link:
      return on_link_alarm(a, turn);
    case AlarmKind::Retry:
      return on_retry_alarm(a, turn);
    case AlarmKind::Executor:
      return a.custom_executors.alarm(alarm.owner, turn.out);
    case AlarmKind::Deadline:
      return on_deadline(a, static_cast<Slot>(alarm.owner), turn);
    case AlarmKind::Status:
      return a.supervisor.check(static_cast<Slot>(alarm.owner), CheckPurpose::Status, turn.out);
    case AlarmKind::Health:
      return a.supervisor.check(static_cast<Slot>(alarm.owner), CheckPurpose::Health, turn.out);
    case AlarmKind::Victim:
      return on_victim_alarm(a, static_cast<Slot>(alarm.owner), turn);
  }
}

// Handles a request from a master with which the agent is registered.
void dispatch_request(State& a, const Turn& turn) {
  if (a.volumes && defer(a, turn)) return;
  const Event& event = turn.event;
  switch (event.kind()) {
    case kind_of<RunTask>:
      return on_run_task(a, event.as<RunTask>(), turn);
    case kind_of<RunTaskGroup>:
      return on_run_task_group(a, event.as<RunTaskGroup>(), turn);
    case kind_of<KillTask>:
      return on_kill_task(a, event.as<KillTask>(), turn);
    case kind_of<ShutdownFramework>:
      return on_shutdown_framework(a, event.as<ShutdownFramework>(), turn);
    case kind_of<ShutdownExecutor>:
      return on_shutdown_executor(a, event.as<ShutdownExecutor>(), turn);
    case kind_of<MessageToExecutor>:
      return a.custom_executors.forward(event.as<MessageToExecutor>(), turn.out);
    case kind_of<AckForward>:
      return on_ack(a, event.as<AckForward>(), turn);
    case kind_of<ApplyOperation>:
      return on_apply_operation(a, event.as<ApplyOperation>(), turn);
    case kind_of<OperationAckForward>:
      return on_operation_ack(a, event.as<OperationAckForward>(), turn);
    case kind_of<MissedTasks>:
      return on_missed_tasks(a, event.as<MissedTasks>(), turn);
    case kind_of<Drain>:
      return on_drain(a, event.as<Drain>(), turn);
    default:
      return;
  }
}

void dispatch_executor_message(State& a, const Turn& turn) {
  const Event& event = turn.event;
  switch (event.kind()) {
    case kind_of<SubscribeExecutor>:
      return on_subscribe_executor(a, event.as<SubscribeExecutor>(), turn);
    case kind_of<ExecutorUpdate>:
      return on_executor_update(a, event.as<ExecutorUpdate>(), turn);
    case kind_of<MessageToFramework>:
      return on_message_to_framework(a, event.as<MessageToFramework>(), turn);
    default:
      return;
  }
}

}  // namespace

void dispatch(State& a, const Turn& turn) {
  const Event& event = turn.event;
  switch (event.kind()) {
    case kind_of<Boot>:
      return on_boot(a, event.as<Boot>(), turn);
    case kind_of<Alarm>:
      return dispatch_alarm(a, event.as<Alarm>(), turn);
    case kind_of<LeaderIs>:
      return on_leader_is(a, event.as<LeaderIs>(), turn);
    case kind_of<SessionOpened>:
      return on_session_opened(a, event.as<SessionOpened>(), turn);
    case kind_of<SessionClosed>:
      return on_session_closed(a, event.as<SessionClosed>(), turn);
    case kind_of<Stored>:
      return on_stored(a, event.as<Stored>(), turn);
    case kind_of<StoreFailed>:
      return on_store_failed(a, event.as<StoreFailed>(), turn);
    case kind_of<TaskStarted>:
      return on_task_started(a, event.as<TaskStarted>(), turn);
    case kind_of<TaskEnded>:
      return on_task_ended(a, event.as<TaskEnded>(), turn);
    case kind_of<TaskChecked>:
      return on_task_checked(a, event.as<TaskChecked>(), turn);
    case kind_of<OperationUpdate>:
      if (event.session.valid() || !a.volumes) return;
      return on_volumes_changed(a, event.as<OperationUpdate>().status, turn);
    case kind_of<AgentTotal>:
      if (!event.session.valid()) lend(a, event.as<AgentTotal>().total, turn);
      return;
    case kind_of<UnregisterAgent>:
      if (!event.session.valid()) leave_cluster(a, turn);
      return;
    case kind_of<AgentRefused>:
      if (!event.session.valid()) yield_identity(a, turn);
      return;
    default:
      // Any session other than the current one with the master belongs either to an executor or to
      // an earlier connection with a master. dispatch_executor_message() ignores late messages from
      // a master.
      if (a.link.is(event.session)) return dispatch_message(a, turn);
      if (event.session.valid()) dispatch_executor_message(a, turn);
  }
}

void dispatch_message(State& a, const Turn& turn) {
  if (a.standing == Standing::Storing) return a.held.push_back(turn.event);
  switch (turn.event.kind()) {
    case kind_of<AgentRegistered>:
      return on_agent_registered(a, turn.event.as<AgentRegistered>(), turn);
    case kind_of<ShutdownAgent>:
      return on_shutdown_agent(a, turn.event.as<ShutdownAgent>(), turn);
    default:
      if (a.standing == Standing::Registered) dispatch_request(a, turn);
  }
}

}  // namespace meseta::agent
