// on(Update) is the handler that forwards status updates to frameworks.
//
//     agent --Update--> master --UpdateForward--> framework
//           <--AckForward--    <--Ack--
//
// An agent repeats an update until it is acknowledged. So the master keeps only the uuid of the
// last one, and each of the four messages may be lost. Updates from the master itself have no uuid
// and are not repeated.
#pragma once

#include <string_view>

#include "engine/event/calls.hpp"
#include "engine/event/messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Frameworks that are not partition-aware get LOST instead of the newer states.
void adapt_status(const FrameworkInfo& framework, StatusUpdate& status);

// Adapts an update and sends it to a framework, if that is connected.
void tell(State& m, Slot framework, StatusUpdate status, const Turn& turn);

// The time of a state that the master reports: now, or for UNREACHABLE when the agent was last
// seen.
[[nodiscard]] Time time_of(const State& m, AgentId agent, TaskState state, Time now);

// Sends an update from the master about a known task.
void tell_of(State& m, Slot task, TaskState state, StatusReason reason, const Text& message,
             const Turn& turn);

void on(State& m, const Update& message, Slot agent, const Turn& turn);
void on(State& m, const Ack& call, Slot framework, const Turn& turn);

}  // namespace meseta::master
