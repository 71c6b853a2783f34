// A lost agent is one that will be marked unreachable, unless it answers before its turn.
//
//     silent    has missed too many pings             --+
//     overdue   has had no session for too long       --+--> queue --> marked unreachable
//     missing   has not reregistered since election   --+              (agents.hpp)
//
// `agent_removal_interval` is the time between two removals, for all three cases together. If too
// many agents are missing after an election, none is removed and the master resigns.
//
// With `handover_grace` an agent is suspect before it enters the queue, and stays so for that time
// if most agents are lost. Agents are pinged at different instants, so suspicion begins one ping
// early: when the first agent is due, the master knows of all that fell silent together with it.
#pragma once

#include "engine/event/reports.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

[[nodiscard]] std::uint32_t agents_known(const State& m);
// Updates LostAgents::reached after a change of the agent.
void count_reached(State& m, Slot agent);
// The number of missed pings at which the master wants PeerSilent.
[[nodiscard]] std::uint32_t pings_until_silent(const MasterOptions& options);

void on(State& m, const PeerSilent& report, const Turn& turn);
void on(State& m, const PeerBack& report, const Turn& turn);

// Called when the agent has had no session for too long.
void agent_overdue(State& m, AgentId id, const Turn& turn);
// Called when the time for reregistration after an election has passed.
void election_overdue(State& m, const Turn& turn);
// Cancels that timeout if all agents have reregistered.
void stop_awaiting(State& m, const Turn& turn);

// Called when the alarm of a suspect agent fires.
void suspect_due(State& m, AgentId id, const Turn& turn);
[[deprecated("use suspect_due")]] inline void doubt_due(State& m, AgentId id, const Turn& turn) {
  suspect_due(m, id, turn);
}
// Called when the next agent in the queue is to be marked unreachable.
void removal_due(State& m, const Turn& turn);
// Removes the agent from the queue, and ends any suspicion.
void spare(State& m, Slot agent, const Turn& turn);

}  // namespace meseta::master
