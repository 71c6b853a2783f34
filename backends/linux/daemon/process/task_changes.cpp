#include "backends/linux/daemon/process/task_changes.hpp"

#include <algorithm>
#include <set>

namespace meseta {

void TaskChanges::record(NodeId agent, const StatusUpdate& status) {
  const Key key{agent, {status.framework, status.task}};
  if (!tasks_.contains(key)) {
    order_.push_back(key);
    if (order_.size() > kTasksMax) {
      tasks_.erase(order_.front());
      order_.pop_front();
    }
  }
  std::vector<api::StateChange>& changes = tasks_[key];
  api::StateChange change = api::change_of(status);
  // An update after a terminal state belongs to a new task with the same name, so start a new
  // history. An update with the same time is only a resend of the final update.
  if (!changes.empty() && is_terminal(changes.back().state) && changes.back().at != change.at) {
    changes.clear();
  }
  const auto same = std::find_if(changes.begin(), changes.end(), [&](const api::StateChange& one) {
    return one.state == change.state;
  });
  if (same != changes.end()) {
    *same = std::move(change);
  } else {
    constexpr std::size_t kUsualStates = 2;
    changes.reserve(kUsualStates);
    changes.push_back(std::move(change));
  }
}

std::span<const api::StateChange> TaskChanges::of(NodeId agent, const TaskId& task) const {
  const auto* const known = tasks_.find({agent, task});
  return known == nullptr ? std::span<const api::StateChange>() : *known;
}

void TaskChanges::add_to(NodeId agent, std::vector<CompletedTask>& completed) const {
  // If several tasks have the same name, the recorded changes belong only to the latest one.
  std::set<TaskId> added;
  for (auto task = completed.rbegin(); task != completed.rend(); ++task) {
    const TaskId id{task->framework, task->task->name};
    const auto* const known = tasks_.find({agent, id});
    if (known == nullptr || known->back().state != task->state) continue;
    if (!added.insert(id).second) continue;
    TaskInfo info = *task->task;
    info.payload = api::with_changes(info.payload, *known);
    task->task = make_ref(std::move(info));
  }
}

}  // namespace meseta
