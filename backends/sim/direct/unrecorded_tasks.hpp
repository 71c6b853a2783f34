// launch_unrecorded() is a master's handler of ACCEPT for tasks of which it keeps no record.
//
// Only its allocator counts such a task, until the caller releases the resources there. That is all
// that a task needs which runs and ends undisturbed. Before anything else happens to it, such as a
// kill or the loss of its agent, the caller makes its record with record_task(). From then on the
// master treats it as any other.
#pragma once

#include <vector>

#include "engine/event/calls.hpp"
#include "engine/master/state.hpp"

namespace meseta {

// The agent of the offers. Null if the call is not valid.
[[nodiscard]] const AgentRecord* agent_of_offers(master::State& m, const Accept& call,
                                                 Slot framework);

// The call must be valid. Returns false, and changes nothing, unless it only launches tasks that
// the master would launch as they are. Else `launched` has them.
[[nodiscard]] bool launch_unrecorded(master::State& m, const Accept& call, Slot framework,
                                     const master::Turn& turn,
                                     std::vector<Ref<TaskInfo>>& launched);

void record_task(master::State& m, FrameworkId framework, TaskInfo task);

}  // namespace meseta
