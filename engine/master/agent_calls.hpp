// The functions in this file handle the operator calls that deactivate, reactivate or drain a
// single agent, or mark it as gone.
//
//     active <--reactivate-- deactivated <--deactivate-- active     not offered, its tasks continue
//        ^                                                  |
//        +--reactivate-- drained <--no task left-- draining <--drain        its tasks are killed
//                           |
//                           +--mark_gone--> gone                     it may never register again
//
// Each state is stored before it takes effect, so it survives master failovers and agent restarts.
// An agent counts as drained when the frameworks have acknowledged the terminal updates of all its
// tasks.
#pragma once

#include "engine/event/operator_calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const DeactivateAgent& call, const Turn& turn);
void on(State& m, const ReactivateAgent& call, const Turn& turn);
void on(State& m, const DrainAgent& call, const Turn& turn);
void on(State& m, const MarkAgentGone& call, const Turn& turn);

void on_durable(State& m, const AgentDeactivated& record, const Turn& turn);
void on_durable(State& m, const AgentReactivated& record, const Turn& turn);
void on_durable(State& m, const AgentDraining& record, const Turn& turn);
void on_durable(State& m, const AgentDrained& record, const Turn& turn);

// Restores an agent's drain state from the registry. It is called after an election for each agent
// in the registry.
void recover_wishes(State& m, Slot agent, const Turn& turn);
// Sends the drain request again if the agent is draining. It is called when the agent has
// registered.
void drain_again(State& m, Slot agent, const Turn& turn);
// Marks a draining agent as drained if it has no tasks and no operations left. It is called
// whenever the agent's last task may have been removed.
void check_drained(State& m, Slot agent, const Turn& turn);

}  // namespace meseta::master
