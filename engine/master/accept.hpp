// on(Accept) is the handler of ACCEPT calls, in which a framework uses offers.
//
//     invalid offers  all offers are given back and every task is DROPPED
//     LAUNCH          each task is sent to the agent, or is an ERROR (launch.hpp)
//     LAUNCH_GROUP    all tasks are sent to the agent, or none
//     RESERVE, ...    change the resources for the next operations (apply_operation.hpp)
//
// In the end the unused resources are declined. Those that operations have changed are given back
// without a filter, so that any framework can be offered them at once.
#pragma once

#include <optional>

#include "engine/event/calls.hpp"
#include "engine/master/bundle.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const Accept& call, Slot framework, const Turn& turn);

// The first and the last step of a call that uses offers. The offer must be of the bundle's
// framework, agent and role.
void take_offer(State& m, OfferTable::Number offer, Bundle& bundle);
void settle(State& m, Bundle& bundle, std::optional<Duration> refuse, const Turn& turn);

}  // namespace meseta::master
