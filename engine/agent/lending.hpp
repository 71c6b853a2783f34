// Lending is how an agent offers resources that its tasks leave unused, as revocable resources.
//
//     backend --AgentTotal{what to lend}--> agent --AgentTotal{its whole total}--> master
//
// What tasks use stays lent, whatever the backend wants: only their end takes it back. Nothing of
// this is stored, so after a restart the agent lends just that until the backend says more.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

// Lends the revocable part of `wanted`, and tells the master if that is a change.
void lend(State& a, const Resources& wanted, const Turn& turn);
// After resources were released: otherwise the next task could borrow them again.
void take_back_unused(State& a, const Turn& turn);
// Lends what is in use, and what a task that is being recovered has borrowed.
void lend_again(State& a, const TaskInfo& task);
// Tells the master of a change that its registration may not have had.
void send_lent(State& a, const Turn& turn);

}  // namespace meseta::agent
