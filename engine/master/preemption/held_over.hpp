// Held-over room is room that an earlier master has made, and that its demand has not got yet.
//
// Holds and demands end with a master, but agents remember their victims. A new master closes an
// agent with such room until the framework has repeated its demand, which then chooses first. It
// waits for that for a bounded time. Preemption must be on.
#pragma once

#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Must be called after the agent's tasks were added. `awaited`: it is new to this leader.
void learn_preemptions(State& m, Slot agent, const RegisterAgent& message, bool awaited, Time now);

// Forgets the tasks that were away under earlier masters, if it is time. Else returns that time.
Time end_unconfirmed_away(State& m, Time now);

// Gives the room to the demands that are back, and opens the agents that wait for no other.
// Returns the time at which the next wait ends.
Time hand_over_room(State& m, const Turn& turn);

}  // namespace meseta::master
