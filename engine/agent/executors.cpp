#include "engine/agent/executors.hpp"

#include <utility>

#include "engine/agent/launch.hpp"
#include "engine/agent/lending.hpp"
#include "engine/agent/registration.hpp"
#include "engine/agent/tasks.hpp"
#include "engine/agent/updates.hpp"

namespace meseta::agent {

void on_subscribe_executor(State& a, const SubscribeExecutor& message, const Turn& turn) {
  a.custom_executors.subscribe(message, turn.event.session, {a.id, a.options.info}, turn.now,
                               turn.out);
  handle_executor_reports(a, turn);
}

void on_executor_update(State& a, const ExecutorUpdate& message, const Turn& turn) {
  a.custom_executors.update(message, turn.event.session, turn.out);
  handle_executor_reports(a, turn);
}

void on_message_to_framework(State& a, const MessageToFramework& message, const Turn& turn) {
  auto sender = a.custom_executors.identify(turn.event.session);
  if (sender.second.empty() || a.standing != Standing::Registered) return;
  turn.out.send(a.link.session(),
                MessageToFramework{sender.first, a.id, std::move(sender.second), message.data});
}

void on_shutdown_executor(State& a, const ShutdownExecutor& message, const Turn& turn) {
  a.custom_executors.shut_down(message, turn.now, turn.out);
  // An executor that is not custom has no process of its own, so it is shut down by killing its
  // tasks. A command task counts as its own executor, with the task's name.
  for (const Slot slot : a.tasks.ordered()) {
    const HostedTask& task = a.tasks[slot];
    if (task.framework != message.framework || has_custom_executor(task)) continue;
    const Ref<ExecutorInfo>& executor = task.info->executor;
    if ((executor ? executor->name : task.name) == message.executor) kill_task(a, slot, {}, turn);
  }
  handle_executor_reports(a, turn);
}

void handle_executor_reports(State& a, const Turn& turn) {
  // Loop, because handling the end of one task can end other tasks and so produce new reports.
  for (auto reports = a.custom_executors.take_reports(); !reports.empty();
       reports = a.custom_executors.take_reports()) {
    for (CustomExecutors::Report& report : reports) {
      const Slot slot = a.tasks.find(report.framework, report.task);
      if (slot == kNoSlot || a.tasks[slot].phase != Phase::Launched) continue;
      if (is_terminal(report.status.state)) {
        end_task(a, slot, std::move(report.status), turn);
      } else if (!a.tasks[slot].muted) {
        report_status(a, slot, std::move(report.status), turn);
      }
    }
  }
  for (const CustomExecutors::Exit& exit : a.custom_executors.take_exits()) {
    if (exit.checkpoint) {
      a.journal.note(ExecutorForgotten{exit.framework, exit.executor->name}, turn.out);
    }
    leave_executor(a, exit, turn);
    register_if_empty(a, turn);
  }
}

void recover_executor(State& a, const ExecutorAccepted& known, const Turn& turn) {
  a.custom_executors.recover(known, turn.now, turn.out);
  a.executors.enter(known.framework, known.executor);
  a.inventory.allocate(known.executor->resources);
  learn_owner(a, known.framework, known.owner);
}

void leave_executor(State& a, const CustomExecutors::Exit& exit, const Turn& turn) {
  if (!a.executors.leave(exit.framework, exit.executor->name, exit.status)) return;
  a.inventory.release(exit.executor->resources);
  take_back_unused(a, turn);
  a.custom_executors.cancel(exit.framework, exit.executor->name);
  if (a.standing == Standing::Registered) send_exited_executors(a, turn);
}

void send_exited_executors(State& a, const Turn& turn) {
  for (ExitedExecutor& exited : a.executors.take_exited()) {
    turn.out.send(a.link.session(), std::move(exited));
  }
}

}  // namespace meseta::agent
