// Operations is what the master's operations make of an agent's resources, and how each turned out.
//
// Total and outcomes are one record, so that a crash never separates them. An outcome is sent when
// it is durable, and again until it is acknowledged, as updates of tasks are.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

void on_apply_operation(State& a, const ApplyOperation& message, const Turn& turn);
void on_operation_ack(State& a, const OperationAckForward& message, const Turn& turn);

// Whether it was applied or has failed, and is not acknowledged yet.
[[nodiscard]] bool knows_operation(const State& a, const Uuid& uuid);
// Why the total does not allow the operation. Empty: it does.
[[nodiscard]] Text operation_error(const State& a, const ApplyOperation& message);
void fail_operation(State& a, const ApplyOperation& message, const Text& why, const Turn& turn);
// For a registration. An operation that is part of the total, but has no durable outcome yet, has
// the state Recovering.
[[nodiscard]] std::vector<OperationStatus> outcomes_to_report(State& a);

void persist_resources(State& a, const Turn& turn);
void recover_resources(State& a, const AgentResources& record);
// Sends the outcomes that have not been sent yet. All of them must be durable.
void send_new_outcomes(State& a, const Turn& turn);
// The agent no longer has the id that the outcomes belong to.
void forget_outcomes(State& a, const Turn& turn);

}  // namespace meseta::agent
