// launch_unrecorded() handles an ACCEPT call in place of the master, and launches tasks of which
// the master keeps no record.
//
// Only the master's allocator counts such a task, until the caller releases the task's resources in
// the allocator. That is enough for a task that runs and ends undisturbed. Before anything else
// happens to the task, such as a kill or the loss of its agent, the caller must create its record
// with record_task(). From then on, the master treats it like any other task.
#pragma once

#include <vector>

#include "engine/event/calls.hpp"
#include "engine/master/state.hpp"

namespace meseta {

// Returns the agent whose offers the call accepts, or null if the call is not valid.
[[nodiscard]] const AgentRecord* agent_of_offers(master::State& m, const Accept& call,
                                                 Slot framework);

// Launches the tasks of a valid ACCEPT call without records, stores them in `launched`, and returns
// true. This works only if the call does nothing but launch tasks that the master would launch
// unchanged. Otherwise returns false and changes nothing.
[[nodiscard]] bool launch_unrecorded(master::State& m, const Accept& call, Slot framework,
                                     const master::Turn& turn,
                                     std::vector<Ref<TaskInfo>>& launched);

void record_task(master::State& m, FrameworkId framework, TaskInfo task);

}  // namespace meseta
