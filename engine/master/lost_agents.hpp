// The functions in this file decide when an agent is marked unreachable. An agent is lost in the
// three cases below. It then waits in a queue, and is marked unreachable unless it answers before
// its turn.
//
//     silent    has missed too many pings             --+
//     overdue   has had no session for too long       --+--> queue --> marked unreachable
//     missing   has not reregistered since election   --+              (agents.hpp)
//
// `agent_removal_interval` is the minimum time between two removals, over all three cases. If too
// many agents are missing after an election, none of them is removed and the master resigns
// instead.
//
// If `handover_grace` is set, an agent first becomes suspect before it enters the queue. If most
// agents are lost, it stays suspect for that grace period, so that a standby master can take over.
// Agents are pinged at different times, so an agent becomes suspect one ping early. When the first
// agent is due, the master then already knows of all agents that stopped answering at the same
// time.
#pragma once

#include "engine/event/reports.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

[[nodiscard]] std::uint32_t agents_known(const State& m);
// Updates LostAgents::reachable_count, the number of registered agents that are neither suspect nor
// lost. Must be called after each change to the agent that can affect this.
void count_reached(State& m, Slot agent);
// Returns the number of missed pings after which the transport must send PeerSilent. It is one less
// than the configured maximum if agents become suspect early.
[[nodiscard]] std::uint32_t pings_until_silent(const MasterOptions& options);

void on(State& m, const PeerSilent& report, const Turn& turn);
void on(State& m, const PeerBack& report, const Turn& turn);

// Treats an agent as lost because it has had no session for too long.
void agent_overdue(State& m, AgentId id, const Turn& turn);
// Handles the end of the time for reregistration after an election. The missing agents are treated
// as lost, or the master resigns if there are too many.
void election_overdue(State& m, const Turn& turn);
// Cancels the timeout for reregistration after an election, if no agent is awaited any longer.
void stop_awaiting(State& m, const Turn& turn);

// Handles the alarm of a suspect agent. The agent is treated as lost, unless most agents are lost
// and its grace period has not ended.
void on_suspect_alarm(State& m, AgentId id, const Turn& turn);
[[deprecated("use suspect_due")]] inline void doubt_due(State& m, AgentId id, const Turn& turn) {
  on_suspect_alarm(m, id, turn);
}
// Marks the agents at the front of the queue as unreachable, as far as `agent_removal_interval`
// allows.
void removal_due(State& m, const Turn& turn);
// Removes the agent from the queue of lost agents and from the suspect agents, so that it is not
// marked unreachable.
void spare(State& m, Slot agent, const Turn& turn);

}  // namespace meseta::master
