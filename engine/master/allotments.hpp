// An allotment is a set of resources that a framework uses without launching tasks on the agents.
// Simulations use allotments for wide jobs (see engine/event/allotment_messages.hpp).
//
// The allocator counts an allotment as used, like the resources of a task. Allotments are not
// stored in the registry, so they end when the master stops leading. No agent knows about an
// allotment, so preemption asks the framework to release it.
#pragma once

#include <vector>

#include "engine/event/allotment_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const Allot& call, Slot framework, const Turn& turn);
void on(State& m, const EndAllotment& call, Slot framework, const Turn& turn);

// Ends all allotments on the agent, and returns the frameworks that had any.
std::vector<Slot> end_allotments_on_agent(State& m, Slot agent, Time now);
void end_allotments_of_framework(State& m, Slot framework, Time now);

}  // namespace meseta::master
