// The functions in this file complete preemptions after a master failover. "Held-over" resources
// are those that an earlier master freed for a demand, and that the demand has not received yet.
//
// Holds and demands are lost with a master, but agents remember their victims. A new master makes
// no offers from an agent with held-over resources until the framework has sent its demand again,
// and that demand is then served first. The wait is limited in time. All functions require that
// preemption is enabled.
#pragma once

#include "engine/event/registration_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Takes over the preemptions that a registering agent reports. Must be called after the agent's
// tasks have been added. `awaited` is true if this is the agent's first registration with this
// leader.
void inherit_preemptions(State& m, Slot agent, const RegisterAgent& message, bool awaited,
                         Time now);

// Once the time has come, stops counting the tasks that earlier masters preempted as "away" in
// their AwayLimit groups. Returns the time at which this is due, or kTimeMax if nothing is pending.
Time end_unconfirmed_away(State& m, Time now);

// Gives held-over resources to the demands that have been sent again, and resumes offers from each
// agent that waits for no other demand. Returns the time at which the next wait expires.
Time grant_held_over(State& m, const Turn& turn);

}  // namespace meseta::master
