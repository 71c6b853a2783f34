// The functions in this file maintain the master's records of the executors that run tasks on
// agents.
//
//     first task launched --> running --ExitedExecutor--> removed, and its resources are free
//
// An executor is identified by its name, its agent and its framework. When an executor ends, the
// agent reports this and drops any tasks that were still sent to that executor. The framework is
// told how each task ended. It is also told that the executor ended, unless the whole agent is
// lost.
#pragma once

#include "engine/event/operation_messages.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Returns the slot of the framework's executor with this name on the agent, or kNoSlot if there is
// none.
[[nodiscard]] Slot find_executor(const State& m, Slot agent, Slot framework, const Text& name);

// Adds an executor to the master's tables. The caller is responsible for marking the executor's
// resources as used in the allocator.
void add_executor(State& m, ExecutorRecord record, Time now);
void remove_executor(State& m, Slot executor, Time now);
void remove_executors_of_agent(State& m, Slot agent, Time now);
void remove_executors_of_framework(State& m, Slot framework, Time now);

// Tells the allocator whether the agent has reached `executors_per_agent_max`. Existing offers stay
// valid, so an ACCEPT can still take the agent beyond the limit.
void apply_executor_limit(State& m, Slot agent, Time now);

// Returns true if the master should resend the launch of a staging task that its reregistered agent
// does not know. This is unsafe, and so not done, if an earlier agent process may have launched the
// task without a checkpoint, or if the task is in a group, which may have been launched in part. If
// the task's executor has ended, the executor's resources must still be free.
[[nodiscard]] bool is_launched_again(const State& m, const TaskRecord& task);
// Prepares to resend a launch that was lost. If the task's executor has ended in the meantime, the
// executor is added again.
void start_again(State& m, Slot task, Time now);

// Reconciles the master's executors with those that a reregistering agent reports. Executors that
// only the agent knows are added. Executors that only the master knows are removed, unless one of
// their tasks is launched again.
void compare_executors(State& m, Slot agent, const RegisterAgent& message, const Turn& turn);

void on(State& m, const ExitedExecutor& message, Slot agent, const Turn& turn);

// These handlers forward messages between frameworks and their executors. A message is dropped if
// the receiving agent or framework is disconnected.
void on(State& m, const ShutdownExecutor& call, Slot framework, const Turn& turn);
void on(State& m, const MessageToExecutor& call, Slot framework, const Turn& turn);
void on(State& m, const MessageToFramework& message, Slot agent, const Turn& turn);

}  // namespace meseta::master
