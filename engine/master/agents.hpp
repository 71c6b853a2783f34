// disconnect_agent() is one of the functions for agents that disconnect or are removed.
//
//     session closed       its offers are rescinded, its tasks continue
//     marked unreachable   the state Condemned: a record is being stored
//     record durable       its tasks are removed, its resources leave the allocator, and frameworks
//                          are told
//
// lost_agents.hpp decides when a silent agent is marked unreachable.
#pragma once

#include <string_view>

#include "engine/event/records.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/event/reports.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Sets the state of an agent. Always use this function, as it counts the agents in some states.
void enter(State& m, Slot agent, AgentState state);

// Called when the agent's session has ended or is about to be replaced.
void disconnect_agent(State& m, Slot agent, const Turn& turn);

// Closes the agent's session, if there is one, so that it reregisters.
void end_session(State& m, Slot agent, const Turn& turn);

// Cancels the timeout for an agent without session.
void disarm_agent(State& m, Slot agent, const Turn& turn);

// Removes an agent on an operator's request. If it is connected, it is told to shut down and its
// tasks are gone. If it missed that message and reregisters, it is told again. If it is not
// connected, its tasks are unreachable.
void shut_down_agent(State& m, Slot agent, std::string_view reason, const Turn& turn);

inline constexpr const char* kAgentWasShutDown = "The agent was shut down";

// Marks a silent agent unreachable.
void give_up_agent(State& m, Slot agent, Time since, const Turn& turn);

void on_durable(State& m, const AgentUnreachable& record, const Turn& turn);

// Removes the disconnected agent with the address and the resources of a new one.
void replace_agent_at(State& m, const AgentInfo& fresh, const Turn& turn);

// The agent unregisters.
void on(State& m, const UnregisterAgent& message, Slot agent, const Turn& turn);

// The agent has unregistered, or it was the oldest of too many unreachable agents.
void on_durable(State& m, const AgentForgotten& record, const Turn& turn);

inline constexpr const char* kAgentIsGone = "The agent was marked gone";

// An operator marked the agent gone. It is removed, and refused if it reregisters.
void on_durable(State& m, const AgentGone& record, const Turn& turn);

}  // namespace meseta::master
