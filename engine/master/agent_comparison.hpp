// complete_registration() finishes an agent's registration. It reconciles the tasks that the agent
// reports with the tasks that the master knows:
//
//     reported and known        The agent's task state is used. A requested kill is sent again.
//     reported, but unknown     The task is added, or killed if its framework was removed.
//     known, but not reported   If STAGING: it is launched again, because the launch was lost.
//                               If terminal: its framework gets another update.
//                               Otherwise: the agent is asked, and reports the task as DROPPED.
//
// The agent's total resources and its operations are reconciled first (see
// reported_operations.hpp).
#pragma once

#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Marks the agent as registered, and reconciles its resources, operations and tasks with `message`.
// The agent must have a session, and its registry records must be durable.
void complete_registration(State& m, Slot agent, const RegisterAgent& message, const Turn& turn);

}  // namespace meseta::master
