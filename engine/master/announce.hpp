// announce_task() is one of the functions that add to a master's news, if it keeps them.
#pragma once

#include "engine/master/state.hpp"

namespace meseta::master {

void announce_agent(State& m, MasterNews::Kind kind, Slot agent);
void announce_framework(State& m, MasterNews::Kind kind, Slot framework);
void announce_task(State& m, Slot task);
void announce_update(State& m, Slot task, const StatusUpdate& status);
// The task is about to change without an update of its agent. Nothing is added if it has ended.
void announce_state(State& m, Slot task, TaskState state, StatusReason reason, Time now);

}  // namespace meseta::master
