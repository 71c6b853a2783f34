// UnreachableTasks are the names of the tasks that a leader has removed with unreachable agents.
//
// Their frameworks wait for an end, which only the master can tell if the agent is marked gone.
//   1. No known task has one of these names.
//   2. The registry has each of their agents, so `unreachable_agents_max` limits them.
#pragma once

#include <vector>

#include "engine/master/state.hpp"

namespace meseta::master {

// Keeps the names of the agent's tasks that have not ended.
void keep_unreachable_tasks(State& m, Slot agent);
// Called when another task has the name.
void forget_unreachable_task(State& m, const TaskId& task);
// Removes the names that are kept for the agent, and returns them.
std::vector<TaskId> take_unreachable_tasks(State& m, AgentId agent);

}  // namespace meseta::master
