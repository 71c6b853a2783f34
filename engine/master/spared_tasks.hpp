// A spared task is one that a drain does not kill yet, because its framework has a `drain_delay`.
//
//     drain --------- the delay, or the drain's `grace_max` if that is less ---------> killed
//       \--InverseOffers (drains)--> the framework starts a replacement, and kills the task
//
//   1. The delay counts from the first call to drain the agent, also for a later leader. If the
//      registry lacks that time, it counts from the election.
//   2. The inverse offer stays while the agent is disconnected, so that a move is not undone. It is
//      rescinded when the agent is reactivated or removed. The allocator does not know it.
//   3. A drain without `grace_max` kills nothing of a namespace that has an instance with
//   `at_least`
//      on the agent. See declared_services.hpp.
#pragma once

#include "engine/master/state.hpp"

namespace meseta::master {

// Whether any framework has a delay.
[[nodiscard]] bool drains_can_spare(const State& m);

// Tells a registered, draining agent what to kill now, and sets the alarm for the rest.
void send_drain(State& m, Slot agent, const Turn& turn);
void drain_delay_over(State& m, AgentId agent, const Turn& turn);
void disarm_drain(State& m, Slot agent, const Turn& turn);

// Each makes the inverse offers that are missing, of an agent or of a framework.
void ask_to_leave(State& m, Slot agent, const Turn& turn);
void tell_of_drains(State& m, Slot framework, const Turn& turn);

}  // namespace meseta::master
