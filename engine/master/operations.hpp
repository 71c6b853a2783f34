// The functions in this file send operations on resources, such as RESERVE, to agents, and track
// their outcomes.
//
//     accept --> master --ApplyOperation--> agent
//                       <--OperationUpdate--       --OperationUpdateForward--> framework
//                       --OperationAckForward-->   <--OperationAck--
//
// The master continues as if the operation had succeeded, because the agent handles messages in
// order. An operation that was lost with a session is sent again on the next session (see
// reported_operations.hpp). An agent resends an outcome until it is acknowledged, by the framework
// if the operation has an id and by the master otherwise. If an operation fails, the master's view
// of the agent's resources is wrong. The master then closes the session, so that the agent
// reregisters and reports its actual resources.
#pragma once

#include "engine/event/operation_messages.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Gives an operation a new uuid, adds it to the table, and sends it to its agent. The agent must
// have a session.
void send_operation(State& m, OperationRecord record, const Turn& turn);
// Sends an operation that is already in the table to its agent.
void say_operation(State& m, Slot operation, const Turn& turn);

// Adds the operation to the table and returns its slot. Neither its uuid nor its id may be in use
// already.
Slot add_operation(State& m, OperationRecord record);
void remove_operation(State& m, Slot operation);

// Sends an operation's status to the framework, if the framework is connected.
void tell_outcome(State& m, Slot framework, OperationStatus status, const Turn& turn);

// Removes an operation without waiting for its agent. If the operation is unfinished, the master
// itself reports `state` and `message` to the framework or operator.
void give_up_operation(State& m, Slot operation, OperationState state, const Text& message,
                       const Turn& turn);
void give_up_operations(State& m, Slot agent, OperationState state, const Text& message,
                        const Turn& turn);
// Detaches the operations of a framework that is being removed, so that they do not wait for its
// acknowledgements.
void disown_operations(State& m, Slot framework);

void on(State& m, const OperationUpdate& message, Slot agent, const Turn& turn);
void on(State& m, const OperationAck& call, Slot framework, const Turn& turn);
void on(State& m, const ReconcileOperations& call, Slot framework, const Turn& turn);

}  // namespace meseta::master
