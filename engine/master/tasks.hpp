// The functions in this file maintain the master's task records and handle requests to kill tasks.
#pragma once

#include "engine/event/calls.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Adds a task to the master's tables and returns its slot. Unless the task is terminal, the caller
// is responsible for marking its resources as used in the allocator.
Slot add_task(State& m, TaskRecord record);

// Sets a task's state. A terminal state releases the task's resources. Once the state is terminal,
// further calls have no effect.
void set_state(State& m, Slot task, TaskState state, Time now);

// Removes a task, and releases its resources if a terminal state has not released them already.
void remove_task(State& m, Slot task, Time now);

// Moves a task from the task table to its framework's list of completed tasks. It is called when
// the task's terminal update has been acknowledged.
void complete_task(State& m, Slot task, Time now);

void on(State& m, const Kill& call, Slot framework, const Turn& turn);
void on(State& m, const KillFrameworkTask& call, const Turn& turn);

// Returns the size of the payloads of the task and its executor. The framework controls this size,
// and the agent sends these bytes in each registration.
[[nodiscard]] inline std::uint64_t payload_bytes(const TaskInfo& task) {
  return task.payload.size() + (task.executor ? task.executor->payload.size() : 0);
}

}  // namespace meseta::master
