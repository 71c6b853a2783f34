// reconcile() tells a framework the current state of a task.
//
// The answer is one status update per task. The update has no uuid, and its order relative to other
// updates is undefined. No answer is sent while the task's agent may still reregister, because the
// state is unknown until then.
#pragma once

#include "engine/event/calls.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Sends the framework the state of one task. `agent` is the task's agent according to the
// framework, or an invalid id if the framework named none.
void reconcile(State& m, Slot framework, const Text& task, AgentId agent, const Turn& turn);

void on(State& m, const Reconcile& call, Slot framework, const Turn& turn);

}  // namespace meseta::master
