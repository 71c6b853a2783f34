#include "backends/linux/daemon/endpoints/operators/present_tasks.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

namespace {

constexpr std::size_t kCopiedPerStep = 256;

PresentTasks::Task present_task_of(const TaskRecord& task) {
  return {task.info, task.status_uuid, task.generation, task.state, task.status_state};
}

}  // namespace

PresentTasks::PresentTasks(const Master& master, MasterHistory& master_history) : master_(master) {
  master_history.track_updates_in(updated_);
  for (const Slot slot : master.frameworks().ordered())
    unread_.push_back(master.frameworks()[slot].id);
}

bool PresentTasks::copy_newer(const FrameworkRecord& framework, std::size_t most) {
  FrameworkTasks& noted = copied_[framework.id];
  const std::vector<Roster::Entry>& all = framework.tasks.entries();
  auto next = std::partition_point(all.begin(), all.end(), [&](Roster::Entry entry) {
    return entry.generation <= noted.launch;
  });
  for (; next != all.end() && most > 0; ++next, --most) {
    noted.launch = next->generation;
    if (!master_.task_table().lives(*next)) continue;
    const TaskRecord& task = master_.task_table()[next->slot];
    noted.tasks.push_back(present_task_of(task));
    // A terminal task can be removed without a further update, so finish() must look at it again.
    if (is_terminal(task.state)) updated_->insert({framework.id, task.name});
  }
  return next != all.end();
}

bool PresentTasks::copy_batch() {
  if (unread_.empty()) return false;
  const Slot slot = master_.frameworks().find(unread_.back());
  if (slot == kNoSlot || !copy_newer(master_.frameworks()[slot], kCopiedPerStep))
    unread_.pop_back();
  return true;
}

void PresentTasks::finish() {
  for (const Slot slot : master_.frameworks().ordered())
    copy_newer(master_.frameworks()[slot], SIZE_MAX);
  for (const TaskId& id : *updated_) {
    const Slot owner = master_.frameworks().find(id.framework);
    const Slot slot = owner == kNoSlot ? kNoSlot : master_.task_table().find(owner, id.name);
    latest_[id] = slot == kNoSlot ? Task() : present_task_of(master_.task_table()[slot]);
  }
  updated_ = nullptr;
}

std::optional<PresentTasks::Item> PresentTasks::take() {
  while (!copied_.empty() && copied_.begin()->second.tasks.empty()) copied_.erase(copied_.begin());
  if (copied_.empty()) return std::nullopt;
  auto& [framework, noted] = *copied_.begin();
  Item next{framework, std::move(noted.tasks.front())};
  noted.tasks.pop_front();
  if (const Task* const latest = latest_.find({framework, next.task.info->name}))
    next.task = latest->launch == next.task.launch ? *latest : Task();
  return next;
}

}  // namespace meseta
