// The functions in this file apply the master's operations, such as RESERVE and CREATE, to an
// agent's resources, and report the outcome of each operation.
//
// The agent's total resources and the outcomes are stored in one record, so that they are
// consistent after a crash. An outcome is sent once it is durable. Like a task update, it is resent
// until it is acknowledged.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_apply_operation(State& a, const ApplyOperation& message, const Turn& turn);
void on_operation_ack(State& a, const OperationAckForward& message, const Turn& turn);

// Returns true if the operation has already been applied or has failed, and its outcome has not
// been acknowledged yet.
[[nodiscard]] bool knows_operation(const State& a, const Uuid& uuid);
// Returns why the operation cannot be applied to the agent's total resources, or an empty text if
// it can be applied.
[[nodiscard]] Text operation_error(const State& a, const ApplyOperation& message);
void fail_operation(State& a, const ApplyOperation& message, const Text& why, const Turn& turn);
// Returns the operation outcomes that the agent includes in its registration. An operation that has
// been applied to the total but has no durable outcome yet is listed with the state Recovering.
[[nodiscard]] std::vector<OperationStatus> outcomes_to_report(State& a);

void persist_resources(State& a, const Turn& turn);
void recover_resources(State& a, const AgentResources& record);
// Sends the outcomes that have not been sent yet. All of these outcomes must be durable.
void send_new_outcomes(State& a, const Turn& turn);
// Discards all operation outcomes. It is called when the agent loses the id to which the outcomes
// belong.
void forget_outcomes(State& a, const Turn& turn);

}  // namespace meseta::agent
