#include "engine/master/operations.hpp"

#include <utility>

#include "engine/base/check.hpp"
#include "engine/master/agent_calls.hpp"
#include "engine/master/agents.hpp"
#include "engine/master/operator_calls.hpp"

namespace meseta::master {

namespace {

void acknowledge(const AgentRecord& agent, const OperationStatus& status, const Turn& turn) {
  turn.out.send(agent.session,
                OperationAckForward{status.framework, status.operation, status.uuid});
}

bool is_unfinished(const OperationStatus& status) {
  return status.state == OperationState::Pending || status.state == OperationState::Recovering;
}

// Replies to the operator's call that waits for the operation, if there is one.
void answer_caller(State& m, Slot operation, const Turn& turn) {
  const OperationRecord& record = m.operations[operation];
  if (record.caller == 0) return;
  const bool done = record.status.state == OperationState::Finished;
  answer_call(m, record.caller, turn, done ? std::string_view{} : record.status.message.view());
}

// Records an operation's outcome. Returns true if a pending operation has failed, which means that
// the master's view of the agent's resources is wrong.
bool record_outcome(State& m, Slot operation, const OperationStatus& status, const Turn& turn) {
  OperationRecord& record = m.operations[operation];
  const bool was_pending = record.status.state == OperationState::Pending;
  record.status = status;
  answer_caller(m, operation, turn);
  return was_pending && status.state != OperationState::Finished;
}

}  // namespace

void send_operation(State& m, OperationRecord record, const Turn& turn) {
  ++m.stats.operations;
  record.status.uuid = m.operations.fresh_uuid();
  say_operation(m, add_operation(m, std::move(record)), turn);
}

void say_operation(State& m, Slot operation, const Turn& turn) {
  const OperationRecord& record = m.operations[operation];
  turn.out.send(m.agents[record.agent].session, ApplyOperation{.framework = record.status.framework,
                                                               .operation = record.status.operation,
                                                               .uuid = record.status.uuid,
                                                               .from = record.from,
                                                               .to = record.to});
}

Slot add_operation(State& m, OperationRecord record) {
  const Slot agent = record.agent;
  const Slot framework = record.framework;
  const Slot operation = m.operations.make(std::move(record));
  append<&OperationRecord::of_agent>(m.operations, m.agents[agent].operations, operation);
  if (framework != kNoSlot) {
    const Text& name = m.operations[operation].status.operation;
    const bool fresh = m.frameworks[framework].operations.emplace(name, operation).second;
    CHECK(fresh);
  }
  return operation;
}

void remove_operation(State& m, Slot operation) {
  const OperationRecord& record = m.operations[operation];
  unlink<&OperationRecord::of_agent>(m.operations, m.agents[record.agent].operations, operation);
  if (record.framework != kNoSlot) {
    m.frameworks[record.framework].operations.erase(record.status.operation);
  }
  m.operations.release(operation);
}

void tell_outcome(State& m, Slot framework, OperationStatus status, const Turn& turn) {
  const FrameworkRecord& record = m.frameworks[framework];
  if (record.state != FrameworkState::Connected) return;
  turn.out.send(record.session, OperationUpdateForward{std::move(status)});
}

void give_up_operation(State& m, Slot operation, OperationState state, const Text& message,
                       const Turn& turn) {
  OperationRecord& record = m.operations[operation];
  const bool unfinished = is_unfinished(record.status);
  if (unfinished) {
    record.status.state = state;
    record.status.message = message;
  }
  answer_caller(m, operation, turn);
  // If the agent is gone, notify the framework even about a finished operation. The framework may
  // have missed the outcome, and the agent will never resend it.
  if (record.framework != kNoSlot && (unfinished || state == OperationState::GoneByOperator)) {
    OperationStatus status = record.status;
    status.state = state;
    status.message = message;
    status.uuid = {};
    if (!unfinished) status.converted = {};
    tell_outcome(m, record.framework, std::move(status), turn);
  }
  remove_operation(m, operation);
}

void give_up_operations(State& m, Slot agent, OperationState state, const Text& message,
                        const Turn& turn) {
  for_each<&OperationRecord::of_agent>(
      m.operations, m.agents[agent].operations,
      [&](Slot operation) { give_up_operation(m, operation, state, message, turn); });
}

void disown_operations(State& m, Slot framework) {
  for (const auto& [name, operation] : m.frameworks[framework].operations) {
    m.operations[operation].framework = kNoSlot;
  }
  m.frameworks[framework].operations.clear();
}

void on(State& m, const OperationUpdate& message, Slot agent, const Turn& turn) {
  const OperationStatus& status = message.status;
  const AgentRecord& sender = m.agents[agent];
  // Ignore updates from an agent that is not registered. It resends them after it has registered.
  if (sender.state != AgentState::Registered || status.agent != sender.id) {
    ++m.stats.ignored;
    return;
  }

  const Slot operation = m.operations.find(status.uuid);
  const bool differs = operation != kNoSlot && record_outcome(m, operation, status, turn);
  const Slot framework = status.operation.empty() ? kNoSlot : m.frameworks.find(status.framework);
  if (framework != kNoSlot) {
    tell_outcome(m, framework, status, turn);
  } else {
    acknowledge(sender, status, turn);
    if (operation != kNoSlot) remove_operation(m, operation);
    check_drained(m, agent, turn);
  }
  if (differs) end_session(m, agent, turn);
}

void on(State& m, const OperationAck& call, Slot framework, const Turn& turn) {
  const Slot agent = m.agents.find(call.agent);
  // Ignore an acknowledgement that cannot be forwarded. The agent will resend its update.
  if (agent == kNoSlot || m.agents[agent].state != AgentState::Registered || !call.uuid.valid()) {
    ++m.stats.ignored;
    return;
  }
  const Slot operation = m.operations.find(call.uuid);
  if (operation != kNoSlot) {
    const OperationRecord& record = m.operations[operation];
    if (record.framework != framework || record.agent != agent || is_unfinished(record.status)) {
      ++m.stats.refusals;
      return;
    }
    remove_operation(m, operation);
  }
  turn.out.send(m.agents[agent].session,
                OperationAckForward{m.frameworks[framework].id, call.operation, call.uuid});
  check_drained(m, agent, turn);
}

}  // namespace meseta::master
