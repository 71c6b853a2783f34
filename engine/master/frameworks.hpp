// on(Subscribe) is the handler of subscriptions. Failover, disconnects, SUPPRESS and REVIVE are
// here, too.
#pragma once

#include <string_view>

#include "engine/event/calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Sent to the older session if two sessions subscribe with the same framework id. The newer session
// is served, in whatever order the calls arrive.
inline constexpr const char* kFailedOver = "Framework failed over";
// Sent to a framework at its removal, and if it subscribes again.
inline constexpr const char* kFrameworkWasRemoved = "Framework has been removed";

void on(State& m, const Subscribe& call, const Turn& turn);
void on_durable(State& m, const FrameworkAdmitted& record, const Turn& turn);

// Called on election. Restores the frameworks in the registry as disconnected, with their timeouts.
void recover_frameworks(State& m, const Turn& turn);

// Called when the session has ended or is about to be replaced. Withdraws the framework's offers.
void deactivate_framework(State& m, Slot framework, const Turn& turn);
// Called when the session has ended. Takes effect when all earlier calls have been served.
void disconnect_framework(State& m, Slot framework, const Turn& turn);

void disarm_framework(State& m, Slot framework, const Turn& turn);

// Sends an error and closes the session.
void refuse_framework(State& m, SessionId session, std::string_view reason, const Turn& turn);

void on(State& m, const DeactivateFramework& call, Slot framework, const Turn& turn);
void on(State& m, const Suppress& call, Slot framework, const Turn& turn);
void on(State& m, const Revive& call, Slot framework, const Turn& turn);

}  // namespace meseta::master
