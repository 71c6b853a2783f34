// The functions in this file handle a framework's subscription, failover and disconnection, and its
// SUPPRESS and REVIVE calls.
#pragma once

#include <string_view>

#include "engine/event/calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// The error that is sent to the older session if two sessions subscribe with the same framework id.
// The newer session always wins, regardless of the order in which the calls arrive.
inline constexpr const char* kFailedOver = "Framework failed over";
// The error that is sent to a framework when it is removed, and whenever it subscribes after that.
inline constexpr const char* kFrameworkWasRemoved = "Framework has been removed";

void on(State& m, const Subscribe& call, const Turn& turn);
void on_durable(State& m, const FrameworkAdmitted& record, const Turn& turn);

// Restores the frameworks in the registry as disconnected, and starts their failover timeouts. It
// is called after an election.
void recover_frameworks(State& m, const Turn& turn);

// Withdraws the framework's offers and stops making new ones. It is called when the framework's
// session has ended or is about to be replaced.
void deactivate_framework(State& m, Slot framework, const Turn& turn);
// Handles the end of the framework's session, and starts its failover timeout. If the framework has
// queued calls, this takes effect only after they have been served.
void disconnect_framework(State& m, Slot framework, const Turn& turn);

void disarm_framework(State& m, Slot framework, const Turn& turn);

// Sends the error `reason` to a framework and closes its session.
void refuse_framework(State& m, SessionId session, std::string_view reason, const Turn& turn);

void on(State& m, const DeactivateFramework& call, Slot framework, const Turn& turn);
void on(State& m, const Suppress& call, Slot framework, const Turn& turn);
void on(State& m, const Revive& call, Slot framework, const Turn& turn);

}  // namespace meseta::master
