#include "backends/linux/daemon/transport/pending_updates.hpp"

#include <utility>

#include "engine/event/kind.hpp"
#include "engine/master/updates.hpp"

namespace meseta {

namespace {

// A stream is closed if it has too much unsent data, so a large backlog is sent in parts.
constexpr std::size_t kBacklogPartBytes = 512U << 10U;
constexpr Duration kBacklogPause = milliseconds(100);
constexpr std::size_t kPlainUpdateBytes = 512;

std::size_t variable_bytes_of(const StatusUpdate& status) {
  const Ref<StatusDetails>& details = status.details;
  return status.message.view().size() +
         (details ? details->data.view().size() + details->known.view().size() : 0);
}

}  // namespace

void PendingUpdates::handled(const Handled& what, std::span<const Want> wants) {
  if (what.event.body.is<Update>()) {
    const StatusUpdate& status = what.event.as<Update>().status;
    if (is_latest(status)) updates_.insert_or_assign(status.uuid, status);
  }
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send) continue;
    if (want.body.is<AckForward>()) updates_.erase(want.body.as<AckForward>().uuid);
    if (want.body.is<Subscribed>()) subscribed(what.target, want.body.as<Subscribed>().framework);
  }
  // Sweep out stale updates, because tasks are also removed without an acknowledgement, together
  // with their agents or frameworks. Each sweep removes at least half of the entries, so its
  // amortized cost is small.
  if (updates_.size() > 2 * master_.tasks()) {
    std::erase_if(updates_, [this](const auto& one) { return !is_latest(one.second); });
  }
  if (sessions_.size() > 2 * master_.frameworks().size()) {
    std::erase_if(sessions_,
                  [this](const auto& one) { return !master_.frameworks().holds(one.first); });
  }
  next_.handled(what, wants);
}

bool PendingUpdates::is_latest(const StatusUpdate& status) const {
  const Slot framework = master_.frameworks().find(status.framework);
  if (framework == kNoSlot || !status.uuid.valid()) return false;
  const Slot task = master_.task_table().find(framework, status.task);
  if (task == kNoSlot) return false;
  const TaskRecord& record = master_.task_table()[task];
  return record.status_uuid == status.uuid && record.status_state == status.state &&
         master_.agents()[record.agent].id == status.agent;
}

void PendingUpdates::subscribed(NodeId master, FrameworkId id) {
  const Slot slot = master_.frameworks().find(id);
  if (slot == kNoSlot) return;
  const FrameworkRecord& framework = master_.frameworks()[slot];
  if (std::exchange(sessions_[id], framework.session) == framework.session) return;
  Backlog backlog{master, id, framework.session, {}};
  master_.task_table().for_each(framework.tasks, [&](Slot task) {
    const Uuid& uuid = master_.task_table()[task].status_uuid;
    if (updates_.contains(uuid)) backlog.updates.push_back(uuid);
  });
  for (const auto& [name, operation] : framework.operations) {
    const OperationStatus& status = master_.operation_table()[operation].status;
    if (status.state == OperationState::Pending || status.state == OperationState::Recovering)
      continue;
    backlog.updates.push_back(status.uuid);
  }
  // Send from a timer, so that the master's answer to the subscription goes out first.
  send_later(std::move(backlog), {});
}

void PendingUpdates::send_later(Backlog backlog, Duration delay) {
  if (backlog.updates.empty()) return;
  reactor_.after(delay, [this, backlog = std::move(backlog)]() mutable {
    send_part(std::move(backlog));
    reactor_.schedule_turn();
  });
}

void PendingUpdates::send_part(Backlog backlog) {
  const auto send = [&](auto message) {
    router_.send(backlog.master, backlog.session,
                 reactor_.loop().dispatcher().bodies().make(std::move(message)));
  };
  // The master may handle events during each send, so its state is looked up again in each
  // iteration.
  for (std::size_t bytes = 0; bytes < kBacklogPartBytes && !backlog.updates.empty();
       bytes += kPlainUpdateBytes) {
    const Slot slot = master_.frameworks().find(backlog.framework);
    if (slot == kNoSlot || master_.frameworks()[slot].session != backlog.session) return;
    const Uuid uuid = backlog.updates.front();
    backlog.updates.pop_front();
    if (const auto found = updates_.find(uuid);
        found != updates_.end() && is_latest(found->second)) {
      StatusUpdate status = found->second;
      master::adapt_status(*master_.frameworks()[slot].info, status);
      bytes += variable_bytes_of(status);
      send(UpdateForward{std::move(status)});
    } else if (const Slot operation = master_.operation_table().find(uuid); operation != kNoSlot) {
      send(OperationUpdateForward{master_.operation_table()[operation].status});
    }
  }
  send_later(std::move(backlog), kBacklogPause);
}

}  // namespace meseta
