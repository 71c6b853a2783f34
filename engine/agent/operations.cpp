#include "engine/agent/operations.hpp"

#include <utility>

#include "engine/agent/updates.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::agent {

namespace {

void persist_resources(State& a, const Turn& turn) {
  a.journal.drop(Journal::kResources);  // The newest record replaces all before it.
  a.journal.save(Journal::kResources,
                 AgentResources{a.inventory.total().non_revocable(), a.outcomes.statuses()},
                 turn.out);
  a.resources_storing = true;
}

}  // namespace

void on_apply_operation(State& a, const ApplyOperation& message, const Turn& turn) {
  if (a.outcomes.find(message.uuid) != 0) return;  // The master repeats it on a new session.
  OperationStatus status{.framework = message.framework,
                         .agent = a.id,
                         .operation = message.operation,
                         .uuid = message.uuid};
  Resources total = a.inventory.total();
  if (total.contains(message.from)) {
    total -= message.from;
    total += message.to;
    a.inventory.set_total(total);
    status.state = OperationState::Finished;
    status.converted = message.to;
  } else {
    status.state = OperationState::Failed;
    status.message = Text("The agent has no " + to_string(message.from));
  }
  a.outcomes.add(std::move(status));
  persist_resources(a, turn);
}

void on_operation_ack(State& a, const OperationAckForward& message, const Turn& turn) {
  const Outcomes::Number number = a.outcomes.find(message.uuid);
  if (number == 0) return;
  const Outcome& outcome = a.outcomes[number];
  if (outcome.stream == StatusUpdates::kNone || outcome.status.framework != message.framework) {
    return;
  }
  a.updates.drop(outcome.stream);
  a.outcomes.remove(number);
  persist_resources(a, turn);
  arm_retry(a, turn);
}

void recover_resources(State& a, const AgentResources& record) {
  a.inventory.set_total(carried_over(a.options.info->resources, record.total));
  a.outcomes = {};
  for (const OperationStatus& status : record.outcomes) a.outcomes.add(status);
}

void send_new_outcomes(State& a, const Turn& turn) {
  for (const Outcomes::Number number : a.outcomes.unsent()) {
    const auto pushed = a.updates.push(StatusUpdates::kNone, number, {}, turn.now);
    a.outcomes[number].stream = pushed.stream;
    if (pushed.send) send_head(a, pushed.stream, turn);
  }
  arm_retry(a, turn);
}

void forget_outcomes(State& a, const Turn& turn) {
  if (a.outcomes.statuses().empty()) return;
  for (const OperationStatus& status : a.outcomes.statuses()) {
    const StatusUpdates::Stream stream = a.outcomes[a.outcomes.find(status.uuid)].stream;
    if (stream != StatusUpdates::kNone) a.updates.drop(stream);
  }
  a.outcomes = {};
  persist_resources(a, turn);
}

}  // namespace meseta::agent
