// The functions in this file record changes of agents, frameworks and tasks in State::news, for
// observers of the master. They do nothing unless State::keeps_news is set.
#pragma once

#include "engine/master/state.hpp"

namespace meseta::master {

void announce_agent(State& m, MasterNews::Kind kind, Slot agent);
void announce_framework(State& m, MasterNews::Kind kind, Slot framework);
void announce_task(State& m, Slot task);
void announce_update(State& m, Slot task, const StatusUpdate& status);
// Records in the news that the master is about to change the task's state without an update from
// the agent. Does nothing if the task has already ended or already has this state.
void announce_state(State& m, Slot task, TaskState state, StatusReason reason, Time now);

}  // namespace meseta::master
