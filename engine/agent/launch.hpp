// The functions in this file pass a task from the master to the launcher or to the task's executor.
//
//     RunTask --> launch_error? --> drop: TASK_DROPPED
//                      '--none----> prepare: allocate --(TaskAccepted is durable)--> launch_task
//
// A task waits for the store only if its framework uses checkpointing.
#pragma once

#include <vector>

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_run_task(State& a, const RunTask& message, const Turn& turn);
// Launches either all tasks of the group or none of them.
void on_run_task_group(State& a, const RunTaskGroup& message, const Turn& turn);
// Handles the master's list of tasks that it expected on this agent. Each task that the agent does
// not know is reported as dropped.
void on_missed_tasks(State& a, const MissedTasks& message, const Turn& turn);

// Returns why tasks that need the resources `needed` cannot be launched at the moment. The result
// has the reason None if they can be launched.
[[nodiscard]] LaunchError launch_error(const State& a, FrameworkId framework,
                                       const Ref<ExecutorInfo>& executor, bool new_executor,
                                       const Resources& needed);
// Allocates the task's resources, and also its executor's resources if this is the executor's first
// task. Returns true if it is the executor's first task.
bool allocate(State& a, HostedTask& task);
// Stores the description of a framework that has tasks on this agent. Does nothing if the cluster
// has no id.
void learn_owner(State& a, FrameworkId framework, const Ref<FrameworkInfo>& owner);
void launch_task(State& a, Slot slot, const Turn& turn);

// Returns the launch requests of all tasks and custom executors that were passed to the launcher
// and have not ended yet.
[[nodiscard]] std::vector<RunTask> launched(const State& a);

}  // namespace meseta::agent
