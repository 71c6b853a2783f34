// Quota recovery pauses the allocator after an election, if any role has a quota.
//
// A new leader knows few agents and no tasks. All guarantees would seem unsatisfied, and the first
// frameworks would get the few known resources. So the allocator is paused from the election until
// one of these conditions is true:
//
//   - A certain fraction of the agents that the registry lists as reachable has reregistered.
//   - A timeout has expired.
//   - No role has a quota.
//
// The fraction and the timeout are set in MasterOptions. New agents, and agents that were marked
// unreachable, do not count toward the fraction. Quotas that are set later do not pause the
// allocator.
#pragma once

#include "engine/master/state.hpp"

namespace meseta::master {

// Pauses the allocator if there are quotas and agents to wait for. It is called after an election,
// once the agents have been restored from the registry.
void await_agents(State& m, const Turn& turn);

// Counts a reregistered agent toward the end of quota recovery. It is called when the agent is
// added to the allocator.
void count_back(State& m, const AgentRecord& agent, const Turn& turn);

void recovery_overdue(State& m);
// Resumes the allocator, if it is paused.
void end_recovery(State& m, const Turn& turn);

}  // namespace meseta::master
