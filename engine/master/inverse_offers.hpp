// An inverse offer is a request to a framework to release its resources on an agent before planned
// maintenance.
//
//     run --InverseOffers--> framework --AcceptInverse, DeclineInverse--> removed
//         or rescinded, if the agent disconnects or the schedule changes
//         or withdrawn, if the framework disconnects
//
// A framework's answer has no effect on its tasks, which run until the framework stops them or the
// machine goes down. An inverse offer holds no resources, so it does not time out if it stays
// unanswered.
#pragma once

#include <span>

#include "engine/event/maintenance_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Gets the due inverse offers from the allocator, and sends each framework its inverse offers in
// one message. It is called after an allocation run.
void make_inverse_offers(State& m, const Turn& turn);

void on(State& m, const AcceptInverse& call, Slot framework, const Turn& turn);
void on(State& m, const DeclineInverse& call, Slot framework, const Turn& turn);

// These two functions remove inverse offers from the master's tables, but not from the allocator.
// The allocator removes its own records when it deactivates the agent or the framework, or when the
// agent's maintenance schedule changes.
void rescind_inverse_offers_of_agents(State& m, std::span<const Slot> agents, const Turn& turn);
void withdraw_inverse_offers(State& m, Slot framework);

// These two functions make and rescind the inverse offers that announce a drain (see
// spared_tasks.hpp). rescind_inverse_offers_of_agents() does not rescind such offers.
void make_drain_offer(State& m, Slot agent, Slot framework, Time deadline, const Turn& turn);
void rescind_drain_offers(State& m, Slot agent, const Turn& turn);

}  // namespace meseta::master
