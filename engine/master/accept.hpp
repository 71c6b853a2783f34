// on(Accept) handles ACCEPT calls, in which a framework uses offers.
//
//     invalid offers  All offers are returned to the allocator, and every task gets TASK_DROPPED.
//     LAUNCH          Each task is sent to the agent or gets TASK_ERROR (see launch.hpp).
//     LAUNCH_GROUP    Either all tasks are sent to the agent, or none.
//     RESERVE, ...    Later operations see the changed resources (see apply_operation.hpp).
//
// Finally, the unused resources are declined. Unused resources that an operation has changed are
// returned without a filter, so that they can be offered to any framework immediately.
#pragma once

#include <optional>

#include "engine/event/calls.hpp"
#include "engine/master/bundle.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const Accept& call, Slot framework, const Turn& turn);

// take_offer() moves an offer into the bundle, which is the first step of a call that uses offers.
// The offer must have the bundle's framework, agent and role. settle() is the last step: it tells
// the allocator which resources were used, and declines the rest.
void take_offer(State& m, OfferTable::Number offer, Bundle& bundle);
void settle(State& m, Bundle& bundle, std::optional<Duration> refuse, const Turn& turn);

}  // namespace meseta::master
