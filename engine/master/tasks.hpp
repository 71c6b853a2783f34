// The master's task records, and KILL.
#pragma once

#include "engine/event/calls.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Adds a task. Unless its state is terminal, the allocator must count its resources as used.
Slot add_task(State& m, TaskRecord record);

// Sets the state of a task. A terminal state releases the task's resources and cannot change.
void set_state(State& m, Slot task, TaskState state, Time now);

// Removes a task and releases its resources, unless that has happened before.
void remove_task(State& m, Slot task, Time now);

// Called when a task has ended and this is acknowledged. Moves it to the framework's ended tasks.
void complete_task(State& m, Slot task, Time now);

void on(State& m, const Kill& call, Slot framework, const Turn& turn);
void on(State& m, const KillFrameworkTask& call, const Turn& turn);

// What a task adds to the registration of its agent, as far as its framework decides that.
[[nodiscard]] inline std::uint64_t described_bytes(const TaskInfo& task) {
  return task.payload.size() + (task.executor ? task.executor->payload.size() : 0);
}

}  // namespace meseta::master
