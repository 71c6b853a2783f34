#include "engine/master/reported_operations.hpp"

#include <algorithm>

#include "engine/master/operations.hpp"
#include "engine/resources/volume_identity.hpp"

namespace meseta::master {

namespace {

void add_reported_operation(State& m, Slot agent, const OperationStatus& status) {
  const Slot operation = m.operations.find(status.uuid);
  if (operation != kNoSlot) {
    OperationRecord& known = m.operations[operation];
    const bool is_update =
        known.status.state == OperationState::Pending || status.state != OperationState::Recovering;
    if (known.agent == agent && is_update) known.status = status;
    return;
  }
  const Slot framework = status.operation.empty() ? kNoSlot : m.frameworks.find(status.framework);
  if (framework == kNoSlot || m.frameworks[framework].operations.contains(status.operation)) return;
  add_operation(m, {.status = status, .agent = agent, .framework = framework});
}

// Returns true if the operation can be sent again to an agent with the resources `total`. That is
// impossible if the master knows the operation only from an agent's report, because `from` is then
// empty.
bool can_be_repeated(const OperationRecord& record, const Resources& total) {
  return !record.from.empty() && total.contains(record.from) &&
         !share_a_volume(volumes_not_in(record.to, record.from), total);
}

// Drops an operation that cannot be sent again. Staging tasks that need its new volumes are not
// launched again either, because they could get older volumes with the same ids.
void drop_lost_operation(State& m, Slot operation, const Turn& turn) {
  const OperationRecord& record = m.operations[operation];
  m.tasks.for_each(m.agents[record.agent].tasks, [&](Slot slot) {
    TaskRecord& task = m.tasks[slot];
    if (task.state != TaskState::Staging) return;
    const Ref<ExecutorInfo>& executor = task.info->executor;
    if (share_a_volume(record.to, *task.info->resources) ||
        (executor && share_a_volume(record.to, executor->resources))) {
      task.missing_at_reregister = true;
    }
  });
  give_up_operation(m, operation, OperationState::Dropped,
                    Text("Agent no longer has the operation's resources"), turn);
}

}  // namespace

ReportedOperations compare_operations(State& m, Slot agent, const RegisterAgent& message,
                                      const Turn& turn) {
  for_each<&OperationRecord::of_agent>(
      m.operations, m.agents[agent].operations, [&](Slot operation) {
        OperationState& state = m.operations[operation].status.state;
        if (state == OperationState::Recovering) state = OperationState::Pending;
      });
  for (const OperationStatus& status : message.outcomes) add_reported_operation(m, agent, status);
  ReportedOperations reported{.total = total_of(message), .lost = {}};
  for_each<&OperationRecord::of_agent>(m.operations, m.agents[agent].operations,
                                       [&](Slot operation) {
                                         const OperationRecord& record = m.operations[operation];
                                         if (record.status.state != OperationState::Pending) return;
                                         if (!can_be_repeated(record, reported.total))
                                           return drop_lost_operation(m, operation, turn);
                                         reported.total -= record.from;
                                         reported.total += record.to;
                                         reported.lost.push_back(operation);
                                       });
  return reported;
}

const Resources& total_of(const RegisterAgent& message) {
  return message.total.empty() ? message.info->resources : message.total;
}

}  // namespace meseta::master
