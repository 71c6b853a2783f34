// Tasks is how the tasks of an agent are killed, end and are forgotten.
//
//     kill_task --> TaskEnded --> end_task --update is acknowledged--> forget_task
#pragma once

#include <optional>

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_kill_task(State& a, const KillTask& message, const Turn& turn);
void on_shutdown_framework(State& a, const ShutdownFramework& message, const Turn& turn);
// Kills all tasks but the spared ones, and launches none until the master ends the drain.
void on_drain(State& a, const Drain& message, const Turn& turn);
// The task has run for as long as it may.
void on_deadline(State& a, Slot slot, const Turn& turn);

// Without a grace the task has its own between the request to end and the kill.
void kill_task(State& a, Slot slot, std::optional<Duration> grace, const Turn& turn);
// Kills the other tasks of the group of a task that has ended.
void kill_group(State& a, Slot ended, const Turn& turn);
// Kills the tasks and executors of one framework, or of all, and sends no more updates of them.
void kill_silently(State& a, std::optional<FrameworkId> framework, const Turn& turn);

// The task has ended. Releases what it had and reports the status.
void end_task(State& a, Slot slot, TaskStatus status, const Turn& turn);
// Nothing remains to be reported of the task.
void forget_task(State& a, Slot slot, const Turn& turn);

}  // namespace meseta::agent
