// The functions in this file handle agents that disconnect or are removed from the cluster.
//
//     session closed       The agent's offers are rescinded. Its tasks keep running.
//     marked unreachable   The agent is in the state Condemned while the record is being stored.
//     record durable       The agent's tasks are removed, its resources are removed from the
//                          allocator, and the frameworks are notified.
//
// lost_agents.hpp decides when a silent agent is marked unreachable.
#pragma once

#include <string_view>

#include "engine/event/records.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/event/reports.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Sets an agent's state. Never assign the state directly, because this function also maintains the
// counts of agents per state.
void enter(State& m, Slot agent, AgentState state);

// Marks a registered agent as disconnected, rescinds its offers, and starts its reregistration
// timeout. It is called when the agent's session has ended or is about to be replaced.
void disconnect_agent(State& m, Slot agent, const Turn& turn);

// Closes the agent's session, if there is one, which makes the agent reregister.
void end_session(State& m, Slot agent, const Turn& turn);

// Cancels the agent's timers: its reregistration timeout, its drain alarm, and any pending decision
// to mark it unreachable.
void disarm_agent(State& m, Slot agent, const Turn& turn);

// Removes an agent at an operator's request. A connected agent is told to shut down, and its tasks
// become TASK_GONE. If it misses that message and reregisters, it is told again. The tasks of a
// disconnected agent become TASK_UNREACHABLE.
void shut_down_agent(State& m, Slot agent, std::string_view reason, const Turn& turn);

inline constexpr const char* kAgentWasShutDown = "The agent was shut down";

// Marks an agent that has stopped responding as unreachable.
void give_up_agent(State& m, Slot agent, Time since, const Turn& turn);

void on_durable(State& m, const AgentUnreachable& record, const Turn& turn);

// Removes the disconnected agent, if there is exactly one, that has the same address and resources
// as the newly registering agent `fresh`.
void replace_agent_at(State& m, const AgentInfo& fresh, const Turn& turn);

// Handles an agent's message that it is leaving the cluster, and starts to remove the agent.
void on(State& m, const UnregisterAgent& message, Slot agent, const Turn& turn);

// Removes an agent from the master's tables once its removal is durable. The agent has
// unregistered, was replaced by a new agent, or was the oldest of too many unreachable agents.
void on_durable(State& m, const AgentForgotten& record, const Turn& turn);

inline constexpr const char* kAgentIsGone = "The agent was marked gone";

// Removes an agent that an operator has marked as gone, once the record is durable. The agent is
// refused if it tries to reregister.
void on_durable(State& m, const AgentGone& record, const Turn& turn);

}  // namespace meseta::master
