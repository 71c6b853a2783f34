// UnreachableTasks holds the ids of the tasks that the leader removed when it marked their agents
// unreachable.
//
// Their frameworks still wait for a terminal update. If such an agent is marked gone, only the
// master can send that update. Two invariants hold:
//   1. No task in the master's task table has one of these ids.
//   2. Each of these agents is in the registry, so `unreachable_agents_max` bounds their number.
#pragma once

#include <vector>

#include "engine/master/state.hpp"

namespace meseta::master {

// Remembers the ids of the agent's non-terminal tasks. It is called when the agent is marked
// unreachable.
void keep_unreachable_tasks(State& m, Slot agent);
// Discards the remembered id of an unreachable task. It is called when a task with the same id is
// added to the master.
void forget_unreachable_task(State& m, const TaskId& task);
// Removes and returns the remembered ids of the agent's unreachable tasks.
std::vector<TaskId> take_unreachable_tasks(State& m, AgentId agent);

}  // namespace meseta::master
