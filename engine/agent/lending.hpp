// The functions in this file let an agent offer resources that its tasks leave unused, as revocable
// resources. This is called lending.
//
//     backend --AgentTotal{what to lend}--> agent --AgentTotal{its whole total}--> master
//
// Revocable resources that tasks use stay lent until these tasks end, even if the backend wants to
// lend less. The lent amount is not stored. After a restart, the agent lends only what its
// recovered tasks use, until the backend sends a new amount.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

// Offers the revocable part of `wanted` as revocable resources, and notifies the master if the
// agent's total changes.
void lend(State& a, const Resources& wanted, const Turn& turn);
// Reduces the revocable resources to what the backend wants to lend or tasks still use. Must be
// called after resources were released, or else the next task could use the excess again.
void take_back_unused(State& a, const Turn& turn);
// During recovery, sets the agent's revocable resources to those that are already in use plus those
// that `task` and its executor need.
void lend_again(State& a, const TaskInfo& task);
// Sends the agent's total to the master if the revocable resources have changed since they were
// last sent. The registration may not have included that change.
void send_lent(State& a, const Turn& turn);

}  // namespace meseta::agent
