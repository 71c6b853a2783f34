// An inverse offer is a request to a framework to release its resources on an agent before planned
// maintenance.
//
//     run --InverseOffers--> framework --AcceptInverse, DeclineInverse--> removed
//         or rescinded, if the agent disconnects or the schedule changes
//         or withdrawn, if the framework disconnects
//
// The answers have no effect on tasks. These run until the framework ends them or the machine goes
// down. An inverse offer holds no resources, so an unanswered one has no timeout.
#pragma once

#include <span>

#include "engine/event/maintenance_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Called after an allocation run. Sends one message to each framework that has inverse offers.
void make_inverse_offers(State& m, const Turn& turn);

void on(State& m, const AcceptInverse& call, Slot framework, const Turn& turn);
void on(State& m, const DeclineInverse& call, Slot framework, const Turn& turn);

// These update the master's tables only. The allocator removes its own records when it deactivates
// the agent or the framework, or when the maintenance of the agent changes.
void rescind_inverse_offers_of_agents(State& m, std::span<const Slot> agents, const Turn& turn);
void withdraw_inverse_offers(State& m, Slot framework);

// For drains: see spared_tasks.hpp. rescind_inverse_offers_of_agents() leaves these alone.
void make_drain_offer(State& m, Slot agent, Slot framework, Time deadline, const Turn& turn);
void rescind_drain_offers(State& m, Slot agent, const Turn& turn);

}  // namespace meseta::master
