// The functions in this file delay the kills of a drain for frameworks that have a `drain_delay`.
// The tasks of such a framework are "spared" until the delay has passed.
//
//     drain --------- the delay, or the drain's `grace_max` if that is less ---------> killed
//       \--InverseOffers (drains)--> the framework starts a replacement, and kills the task
//
//   1. The delay counts from the first call that drained the agent, even after a master failover.
//      If the registry does not have that time, the delay counts from the election.
//   2. The inverse offer stays valid while the agent is disconnected, so that the framework
//      keeps moving its tasks. It is rescinded when the agent is reactivated or removed. The
//      allocator does not know about it.
//   3. A drain without `grace_max` kills no task of a namespace while the agent runs an instance of
//      one of its services with `at_least`. See declared_services.hpp.
#pragma once

#include "engine/master/state.hpp"

namespace meseta::master {

// Returns true if any framework has a drain delay.
[[nodiscard]] bool drains_can_spare(const State& m);

// Sends the Drain message to a registered, draining agent, with the frameworks that are still
// spared. Also sets the alarm for the next drain delay that expires.
void send_drain(State& m, Slot agent, const Turn& turn);
void on_drain_alarm(State& m, AgentId agent, const Turn& turn);
void disarm_drain(State& m, Slot agent, const Turn& turn);

// These two functions send inverse offers that ask frameworks with a drain delay to leave a
// draining agent, unless these offers already exist. send_agent_drain_offers() covers one agent,
// and notify_of_drains() covers one framework.
void send_agent_drain_offers(State& m, Slot agent, const Turn& turn);
void notify_of_drains(State& m, Slot framework, const Turn& turn);

}  // namespace meseta::master
