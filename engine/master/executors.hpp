// add_executor() is one of the functions for the executors that run tasks on agents.
//
//     first task launched --> running --ExitedExecutor--> removed, and its resources are free
//
// An executor is identified by name, agent and framework. The agent reports its end and drops the
// tasks that were sent to it in the meantime. The framework is told how each task ended, and that
// the executor ended, unless the whole agent is lost.
#pragma once

#include "engine/event/operation_messages.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Returns kNoSlot if there is none.
[[nodiscard]] Slot find_executor(const State& m, Slot agent, Slot framework, const Text& name);

// The allocator must count its resources as used.
void add_executor(State& m, ExecutorRecord record, Time now);
void remove_executor(State& m, Slot executor, Time now);
void remove_executors_of_agent(State& m, Slot agent, Time now);
void remove_executors_of_framework(State& m, Slot framework, Time now);

// Tells the allocator whether the agent has reached `executors_per_agent_max`. Offers that were
// made before stay valid, so one ACCEPT can take an agent beyond the limit.
void apply_executor_limit(State& m, Slot agent, Time now);

// Whether a task that is unknown to its reregistered agent is launched again. This is unsafe if an
// earlier process of the agent may have launched it without a checkpoint, and for task groups, of
// which a part may have been launched. If its executor has ended, the executor's resources must
// still be free.
[[nodiscard]] bool is_launched_again(const State& m, const TaskRecord& task);
// Prepares to launch a task again, as the first message was lost. Adds its executor again if that
// has ended in the meantime.
void start_again(State& m, Slot task, Time now);

// Called when the agent has reregistered. Adds executors that only the agent knows. Removes those
// that it does not know, unless a task that needs them is launched again.
void compare_executors(State& m, Slot agent, const RegisterAgent& message, const Turn& turn);

void on(State& m, const ExitedExecutor& message, Slot agent, const Turn& turn);

// Messages between frameworks and their executors. They are lost if one of them is disconnected.
void on(State& m, const ShutdownExecutor& call, Slot framework, const Turn& turn);
void on(State& m, const MessageToExecutor& call, Slot framework, const Turn& turn);
void on(State& m, const MessageToFramework& message, Slot agent, const Turn& turn);

}  // namespace meseta::master
