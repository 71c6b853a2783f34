#include "engine/agent/operations.hpp"

#include <algorithm>
#include <utility>

#include "engine/agent/updates.hpp"
#include "engine/agent/volume_work.hpp"
#include "engine/resources/text_form.hpp"
#include "engine/resources/volume_identity.hpp"

namespace meseta::agent {

namespace {

OperationStatus outcome_of(const State& a, const ApplyOperation& message, OperationState state) {
  return {.framework = message.framework,
          .agent = a.id,
          .operation = message.operation,
          .uuid = message.uuid,
          .state = state};
}

}  // namespace

void persist_resources(State& a, const Turn& turn) {
  AgentResources record{a.inventory.total().non_revocable(), a.outcomes.statuses()};
  if (a.volumes) a.volumes->add_to(record);
  // The new record replaces all earlier ones, so stop waiting for those.
  a.journal.drop(Journal::kResources);
  a.journal.save(Journal::kResources, std::move(record), turn.out);
  a.resources_storing = true;
}

bool knows_operation(const State& a, const Uuid& uuid) {
  if (a.outcomes.find(uuid) != 0) return true;
  return a.volumes && std::any_of(a.volumes->removals.begin(), a.volumes->removals.end(),
                                  [&](const VolumeWork::Removal& one) {
                                    return one.status.uuid == uuid && one.status.agent == a.id;
                                  });
}

Text operation_error(const State& a, const ApplyOperation& message) {
  const Resources& total = a.inventory.total();
  if (!total.contains(message.from)) return Text("The agent has no " + to_string(message.from));
  if (!share_a_volume(volumes_not_in(message.to, message.from), total)) return {};
  return Text("The agent has a volume in the place of " + to_string(message.to));
}

void fail_operation(State& a, const ApplyOperation& message, const Text& why, const Turn& turn) {
  OperationStatus status = outcome_of(a, message, OperationState::Failed);
  status.message = why;
  a.outcomes.add(std::move(status));
  persist_resources(a, turn);
}

void on_apply_operation(State& a, const ApplyOperation& message, const Turn& turn) {
  // Ignore a duplicate. The master resends the operation on a new session.
  if (knows_operation(a, message.uuid)) return;
  if (const Text why = operation_error(a, message); !why.empty()) {
    return fail_operation(a, message, why, turn);
  }
  a.inventory.set_total(a.inventory.total() - message.from + message.to);
  Resources destroyed;
  if (a.volumes) {
    destroyed = volumes_not_in(message.from, message.to);
    a.volumes->unstored += volumes_not_in(message.to, message.from);
    a.volumes->set_aside = volumes_not_in(a.volumes->set_aside, message.to);
  }
  if (destroyed.empty()) {
    OperationStatus status = outcome_of(a, message, OperationState::Finished);
    status.converted = message.to;
    a.outcomes.add(std::move(status));
  } else {
    OperationStatus status = outcome_of(a, message, OperationState::Recovering);
    status.converted = std::move(destroyed);
    a.volumes->removals.push_back({std::move(status)});
  }
  persist_resources(a, turn);
}

std::vector<OperationStatus> outcomes_to_report(State& a) {
  std::vector<OperationStatus> all = a.outcomes.statuses();
  if (!a.volumes) return all;
  for (OperationStatus& status : all) {
    const bool sent = a.outcomes[a.outcomes.find(status.uuid)].stream != StatusUpdates::kNone;
    if (!sent && a.resources_storing) status.state = OperationState::Recovering;
  }
  for (const VolumeWork::Removal& removal : a.volumes->removals) {
    if (removal.status.agent == a.id) all.push_back(removal.status);
  }
  for (OperationStatus& status : all) {
    if (status.state == OperationState::Recovering) status.converted = {};
  }
  return all;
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
  AgentResources own = record;
  if (a.volumes) a.volumes->recover(own, a.options.info->resources);
  a.inventory.set_total(carried_over(a.options.info->resources, own.total));
  a.outcomes = {};
  for (const OperationStatus& status : own.outcomes) {
    if (status.agent == a.id) a.outcomes.add(status);
  }
}

void send_new_outcomes(State& a, const Turn& turn) {
  for (const Outcomes::Number number : a.outcomes.unsent()) {
    const auto pushed = a.updates.push(StatusUpdates::kNone, number, {}, turn.now);
    a.outcomes[number].stream = pushed.stream;
    if (is_external_framework(a.options.externals, a.outcomes[number].status.framework)) {
      a.updates.use_long_retries(pushed.stream, turn.now);
    }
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
