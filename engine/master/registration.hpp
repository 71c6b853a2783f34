// on(RegisterAgent) handles the registration and reregistration of agents.
//
//     RegisterAgent --> nothing to store ---------------------------> complete_registration()
//                   --> new, changed or unreachable: persist --Stored--^
//
// An agent resends the message until it gets an answer, so the master can drop the message whenever
// it cannot answer yet.
#pragma once

#include "engine/event/records.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const RegisterAgent& message, const Turn& turn);

void on_durable(State& m, const AgentAdmitted& record, const Turn& turn);
void on_durable(State& m, const AgentReachable& record, const Turn& turn);

}  // namespace meseta::master
