#include "backends/linux/daemon/metrics/operation_counters.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

void OperationCounters::count(const Master& master, const Event& event,
                              std::span<const Want> wants) {
  if (!master.leading() || event.body.is<Elected>()) {
    open_.clear();
    listed_ = 0;
    return;
  }
  if (event.body.is<OperationUpdate>()) {
    const OperationStatus& status = event.as<OperationUpdate>().status;
    const Slot slot = master.operation_table().find(status.uuid);
    if (slot != kNoSlot) {
      // The operation is not in `open_` yet if an earlier leader sent it to the agent.
      open_.try_emplace(status.uuid, Open{status.agent});
      count_result(master.operation_table()[slot].status);
    } else {
      count_result(status);
    }
  }
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send) continue;
    if (want.body.is<ApplyOperation>()) {
      const Uuid& uuid = want.body.as<ApplyOperation>().uuid;
      const Slot slot = master.operation_table().find(uuid);
      if (slot != kNoSlot)
        open_.try_emplace(uuid, Open{master.operation_table()[slot].status.agent});
    } else if (want.body.is<OperationAckForward>()) {
      open_.erase(want.body.as<OperationAckForward>().uuid);
    } else if (want.body.is<OperationUpdateForward>()) {
      const OperationStatus& status = want.body.as<OperationUpdateForward>().status;
      if (status.state == OperationState::Error && !status.uuid.valid()) add(status.state);
    }
  }
  const bool fewer = std::exchange(listed_, master.operations()) > master.operations();
  if ((fewer && !sends_kind(wants, kind_of<OperationAckForward>)) ||
      event.body.is<RegisterAgent>()) {
    count_removed(master);
  }
}

void OperationCounters::count_result(const OperationStatus& status) {
  const auto found = open_.find(status.uuid);
  if (found == open_.end() || status.state == OperationState::Pending) return;
  if (std::exchange(found->second.pending, false)) add(status.state);
}

void OperationCounters::count_removed(const Master& master) {
  std::erase_if(open_, [&](const auto& entry) {
    const auto& [uuid, operation] = entry;
    if (master.operation_table().find(uuid) != kNoSlot) return false;
    const Slot agent = master.agents().find(operation.agent);
    const Registry::Agent* const known = master.registry().agent(operation.agent);
    if (agent == kNoSlot || known == nullptr || known->shut_down) {
      add(OperationState::GoneByOperator);
    } else if (master.agents()[agent].state == AgentState::Unreachable) {
      add(OperationState::Unreachable);
    } else if (operation.pending) {
      add(OperationState::Dropped);
    }
    return true;
  });
}

void OperationCounters::write(MetricWriter& out) const {
  constexpr std::string_view kKey = "master/operations/{state}";
  auto total = static_cast<std::uint64_t>(std::count_if(
      open_.begin(), open_.end(), [](const auto& entry) { return entry.second.pending; }));
  out.add({"master/operations/pending", "master_operations_pending",
           "Resource operations that the agent has not answered yet."},
          {}, total);
  for (const OperationState state :
       {OperationState::Finished, OperationState::Failed, OperationState::Error,
        OperationState::Dropped, OperationState::Unreachable, OperationState::GoneByOperator}) {
    const std::uint64_t count = ends_[static_cast<std::size_t>(state)];
    out.add({kKey, "master_operations_ended_total", "Resource operations that have ended."},
            {metric_word(to_string(state))}, count);
    total += count;
  }
  // This count is always 0, because only the resource providers of Mesos have this state.
  out.add({.key = kKey}, {"recovering"}, 0);
  out.add({.key = kKey}, {"total"}, total);
}

}  // namespace meseta
