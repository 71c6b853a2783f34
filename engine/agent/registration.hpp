// Registration is how an agent gets its id, and how it finds the leading master again.
//
//     RegisterAgent --> AgentRegistered --> the id is new: persist --Stored--> finish_registration
//                                       '-> the id is durable ---------------^
//
// Until the id is durable the messages of the master are held back, so nobody sees anything of an
// id that a crash would undo. Tasks run on while no master leads.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_leader_is(State& a, const LeaderIs& report, const Turn& turn);
void on_session_opened(State& a, const SessionOpened& report, const Turn& turn);
void on_session_closed(State& a, const SessionClosed& report, const Turn& turn);
void on_link_alarm(State& a, const Turn& turn);

void on_agent_registered(State& a, const AgentRegistered& message, const Turn& turn);
// The id is durable, and the master has answered.
void finish_registration(State& a, const Turn& turn);
// Forgets the session with the master: nothing is sent before the next registration.
void disconnect(State& a, const Turn& turn);

// The agent kills all its tasks. Unless it is gone for good it then registers as a new agent.
void on_shutdown_agent(State& a, const ShutdownAgent& message, const Turn& turn);
// The agent tells the master if it can, and kills all its tasks. This process registers no more;
// the next one does so with the same id.
void leave_cluster(State& a, const Turn& turn);
// Another machine acts as this agent, so the master knows only that one's tasks. The agent kills
// its own tasks, keeps its id, and goes on trying to register.
void yield_identity(State& a, const Turn& turn);
// True: tasks or executors of the id given up still run, and no session is opened before they end.
[[nodiscard]] bool await_last_tasks(State& a, const Turn& turn);
// Opens a session again if the agent waited for this, and nothing runs.
void register_if_empty(State& a, const Turn& turn);

}  // namespace meseta::agent
