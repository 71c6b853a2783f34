#include "backends/linux/daemon/endpoints/operators/present_tasks.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

namespace {

constexpr std::size_t kNotedPerStep = 256;

PresentTasks::Task present_task_of(const TaskRecord& task) {
  return {task.info, task.status_uuid, task.generation, task.state, task.status_state};
}

}  // namespace

PresentTasks::PresentTasks(const Master& master, MasterHistory& master_history) : master_(master) {
  master_history.note_updates_in(updated_);
  for (const Slot slot : master.frameworks().ordered())
    unread_.push_back(master.frameworks()[slot].id);
}

bool PresentTasks::note_newer(const FrameworkRecord& framework, std::size_t most) {
  OfFramework& noted = noted_[framework.id];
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

bool PresentTasks::note_some() {
  if (unread_.empty()) return false;
  const Slot slot = master_.frameworks().find(unread_.back());
  if (slot == kNoSlot || !note_newer(master_.frameworks()[slot], kNotedPerStep)) unread_.pop_back();
  return true;
}

void PresentTasks::finish() {
  for (const Slot slot : master_.frameworks().ordered())
    note_newer(master_.frameworks()[slot], SIZE_MAX);
  for (const TaskId& id : *updated_) {
    const Slot owner = master_.frameworks().find(id.framework);
    const Slot slot = owner == kNoSlot ? kNoSlot : master_.task_table().find(owner, id.name);
    latest_[id] = slot == kNoSlot ? Task() : present_task_of(master_.task_table()[slot]);
  }
  updated_ = nullptr;
}

std::optional<PresentTasks::Taken> PresentTasks::take() {
  while (!noted_.empty() && noted_.begin()->second.tasks.empty()) noted_.erase(noted_.begin());
  if (noted_.empty()) return std::nullopt;
  auto& [framework, noted] = *noted_.begin();
  Taken next{framework, std::move(noted.tasks.front())};
  noted.tasks.pop_front();
  if (const Task* const latest = latest_.find({framework, next.task.info->name}))
    next.task = latest->launch == next.task.launch ? *latest : Task();
  return next;
}

}  // namespace meseta
