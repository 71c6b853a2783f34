// The functions in this file register an agent with the leading master, both to get an id and to
// reconnect later.
//
//     RegisterAgent --> AgentRegistered --> the id is new: persist --Stored--> finish_registration
//                                       '-> the id is durable ---------------^
//
// Messages from the master are queued until the id is durable. So the agent never acts under an id
// that it could lose in a crash. Tasks keep running while there is no leader.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_leader_is(State& a, const LeaderIs& report, const Turn& turn);
void on_session_opened(State& a, const SessionOpened& report, const Turn& turn);
void on_session_closed(State& a, const SessionClosed& report, const Turn& turn);
void on_link_alarm(State& a, const Turn& turn);

void on_agent_registered(State& a, const AgentRegistered& message, const Turn& turn);
// Completes the registration, sends the pending updates and handles the queued messages. It is
// called once the master has answered and the agent's id is durable.
void finish_registration(State& a, const Turn& turn);
// Marks the agent as unregistered after its session with the master has ended. Nothing is sent to a
// master until the agent has registered again.
void disconnect(State& a, const Turn& turn);

// Handles the master's order to shut down. The agent kills all its tasks. It then registers as a
// new agent, unless the master has marked it as permanently gone.
void on_shutdown_agent(State& a, const ShutdownAgent& message, const Turn& turn);
// Notifies the master, if connected, that the agent is leaving, and kills all tasks. This process
// does not register again. The next agent process registers with the same id.
void leave_cluster(State& a, const Turn& turn);
// Handles the case that another machine is registered under this agent's id, so that the master
// knows only the other machine's tasks. The agent kills its own tasks, keeps its id, and keeps
// trying to register.
void yield_identity(State& a, const Turn& turn);
// Returns true if tasks or executors of the agent's previous id are still running. In that case the
// agent does not connect to a master until they have ended.
[[nodiscard]] bool await_last_tasks(State& a, const Turn& turn);
// Lets the agent connect to a master again if it was waiting for the tasks and executors of its
// previous id, and all of them have ended.
void register_if_empty(State& a, const Turn& turn);

}  // namespace meseta::agent
