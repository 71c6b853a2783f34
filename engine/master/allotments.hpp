// Allotments are the room that frameworks use without tasks, see
// engine/event/allotment_messages.hpp.
//
// For the allocator it is used, like that of tasks. It is in no registry, so it ends with the
// leadership. To free it, preemption asks the framework, as no agent knows of it.
#pragma once

#include <vector>

#include "engine/event/allotment_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const Allot& call, Slot framework, const Turn& turn);
void on(State& m, const EndAllotment& call, Slot framework, const Turn& turn);

// Returns the frameworks that had room on the agent.
std::vector<Slot> end_allotments_on_agent(State& m, Slot agent, Time now);
void end_allotments_of_framework(State& m, Slot framework, Time now);

}  // namespace meseta::master
