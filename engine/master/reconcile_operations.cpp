// This file answers the calls in which a framework asks for the state of its operations.
#include <string_view>

#include "engine/master/operations.hpp"

namespace meseta::master {

namespace {

struct OperationVerdict {
  OperationState state;
  std::string_view message;
};

// Returns the state to report for an operation that the master does not know. `id` is the agent
// that the framework named.
OperationVerdict verdict_on_unknown_operation(const State& m, AgentId id) {
  const Slot slot = id.valid() ? m.agents.find(id) : kNoSlot;
  if (m.registry.gone(id)) {
    return {OperationState::GoneByOperator, "Reconciliation: Agent is gone"};
  }
  if (slot == kNoSlot) {
    return {OperationState::Unknown, "Reconciliation: Operation is unknown"};
  }
  const AgentRecord& agent = m.agents[slot];
  if (agent.in_transition()) {
    return {OperationState::Recovering, "Reconciliation: Agent has not reregistered yet"};
  }
  if (agent.state == AgentState::Unreachable) {
    return {OperationState::Unreachable, "Reconciliation: Agent is unreachable"};
  }
  return {OperationState::Unknown, "Reconciliation: Operation is unknown to the agent"};
}

void answer_known_operation(State& m, Slot operation, const Turn& turn) {
  const OperationRecord& record = m.operations[operation];
  OperationStatus status = record.status;
  status.uuid = {};
  status.message = Text("Reconciliation: Latest operation state");
  tell_outcome(m, record.framework, std::move(status), turn);
}

}  // namespace

void on(State& m, const ReconcileOperations& call, Slot framework, const Turn& turn) {
  if (call.operations.size() > m.options.operations_max) {
    ++m.stats.refusals;
    return;
  }
  const FrameworkRecord& record = m.frameworks[framework];
  for (const ReconcileOperations::Claim& claim : call.operations) {
    const auto known = record.operations.find(claim.operation);
    if (known != record.operations.end()) {
      answer_known_operation(m, known->second, turn);
      continue;
    }
    const OperationVerdict verdict = verdict_on_unknown_operation(m, claim.agent);
    tell_outcome(m, framework,
                 {.framework = record.id,
                  .agent = claim.agent,
                  .operation = claim.operation,
                  .state = verdict.state,
                  .message = Text(verdict.message)},
                 turn);
  }
  if (!call.operations.empty()) return;
  for (const auto& [name, operation] : record.operations)
    answer_known_operation(m, operation, turn);
}

}  // namespace meseta::master
