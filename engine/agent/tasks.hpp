// The functions in this file kill an agent's tasks, handle their end, and remove them.
//
//     kill_task --> TaskEnded --> end_task --update is acknowledged--> forget_task
#pragma once

#include <optional>

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_kill_task(State& a, const KillTask& message, const Turn& turn);
void on_shutdown_framework(State& a, const ShutdownFramework& message, const Turn& turn);
// Starts or ends a drain. A drain kills all tasks except those of the frameworks in
// `message.spared`, and no task is launched until the master ends the drain.
void on_drain(State& a, const Drain& message, const Turn& turn);
// Kills a task that has reached its maximum run time.
void on_deadline(State& a, Slot slot, const Turn& turn);

// Kills a task. `grace` is the time between asking the task to stop and killing it by force. If it
// is empty, the task's own grace period is used.
void kill_task(State& a, Slot slot, std::optional<Duration> grace, const Turn& turn);
// Kills the other tasks in the group of the task `ended`. Does nothing if that task is in no group.
void kill_group(State& a, Slot ended, const Turn& turn);
// Kills the tasks and executors of `framework`, or of all frameworks if it is empty. No further
// updates are sent for these tasks.
void kill_silently(State& a, std::optional<FrameworkId> framework, const Turn& turn);

// Handles the end of a task: releases its resources and reports the terminal `status`.
void end_task(State& a, Slot slot, TaskStatus status, const Turn& turn);
// Moves a task from the task table to the list of completed tasks. It is called when the task has
// no more updates to send.
void forget_task(State& a, Slot slot, const Turn& turn);

}  // namespace meseta::agent
