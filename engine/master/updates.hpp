// The functions in this file forward status updates from agents to frameworks, and acknowledgements
// in the other direction.
//
//     agent --Update--> master --UpdateForward--> framework
//           <--AckForward--    <--Ack--
//
// An agent resends an update until it is acknowledged. So any of these four messages may be lost,
// and the master keeps only the uuid of each task's latest update. Updates that the master
// generates itself have no uuid and are not resent.
#pragma once

#include <string_view>

#include "engine/event/calls.hpp"
#include "engine/event/messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// If the framework is not partition-aware, replaces the states that it does not know, such as
// TASK_UNREACHABLE and TASK_GONE, with TASK_LOST.
void adapt_status(const FrameworkInfo& framework, StatusUpdate& status);

// Sends a status update to a framework after passing it through adapt_status(). Does nothing if the
// framework is not connected.
void tell(State& m, Slot framework, StatusUpdate status, const Turn& turn);

// Returns the timestamp for an update that the master generates. For TASK_UNREACHABLE it is the
// time at which the agent was last seen, and otherwise it is `now`.
[[nodiscard]] Time time_of(const State& m, AgentId agent, TaskState state, Time now);

// Generates a status update for a task in the master's table, and sends it to the task's framework.
void tell_of(State& m, Slot task, TaskState state, StatusReason reason, const Text& message,
             const Turn& turn);

void on(State& m, const Update& message, Slot agent, const Turn& turn);
void on(State& m, const Ack& call, Slot framework, const Turn& turn);

}  // namespace meseta::master
