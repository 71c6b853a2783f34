#include "engine/agent/hosted_tasks.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/vectors.hpp"

namespace meseta {

namespace {

// Up to this size the table grows by doubling, which wastes little memory while it is small.
constexpr std::size_t kDoubledMax = 64;

}  // namespace

Uuid update_uuid(AgentId agent, const HostedTask& task, std::uint64_t ordinal) {
  Digest digest;
  digest.fold(agent.word());
  digest.fold(task.framework.word());
  digest.fold(task.name.digest());
  return {digest.high(), ordinal};
}

SlotIndex::Tag HostedTasks::tag_of(FrameworkId framework, const Text& name) {
  return SlotIndex::tag(LookupHash::mix(name.hash() + framework.word()));
}

HostedTasks::Slot HostedTasks::find(FrameworkId framework, const Text& name) const {
  return index_.find(tag_of(framework, name), [&](Slot slot) {
    const HostedTask& task = tasks_[slot];
    return task.framework == framework && task.name == name;
  });
}

HostedTasks::Slot HostedTasks::admit(FrameworkId framework, Ref<TaskInfo> info) {
  Slot slot = 0;
  if (vacant_.empty()) {
    slot = static_cast<Slot>(tasks_.size());
    if (slot >= kDoubledMax) make_room(tasks_, tasks_.size() + 1);
    tasks_.emplace_back();
  } else {
    slot = vacant_.back();
    vacant_.pop_back();
  }
  index_.insert(tag_of(framework, info->name), slot);
  const Text name = info->name;
  tasks_[slot] = {.framework = framework, .info = std::move(info), .name = name};
  return slot;
}

void HostedTasks::forget(Slot slot) {
  HostedTask& task = tasks_[slot];
  index_.erase(tag_of(task.framework, task.name), slot);
  task = {};
  describe(slot, nullptr);
  if (!since_.empty()) since_.erase(slot);
  vacant_.push_back(slot);
}

void HostedTasks::describe(Slot slot, Ref<StatusDetails> details) {
  if (details) {
    details_[slot] = std::move(details);
  } else if (!details_.empty()) {
    details_.erase(slot);
  }
}

Ref<StatusDetails> HostedTasks::details(Slot slot) const {
  const Ref<StatusDetails>* const found = details_.find(slot);
  return found == nullptr ? nullptr : *found;
}

std::vector<HostedTasks::Slot> HostedTasks::ordered() const {
  std::vector<Slot> slots;
  slots.reserve(index_.size());
  for (Slot slot = 0; slot < tasks_.size(); ++slot) {
    if (tasks_[slot].info) slots.push_back(slot);
  }
  std::sort(slots.begin(), slots.end(), [this](Slot a, Slot b) {
    const HostedTask& x = tasks_[a];
    const HostedTask& y = tasks_[b];
    if (x.framework != y.framework) return x.framework < y.framework;
    return x.name < y.name;
  });
  return slots;
}

void HostedTasks::prefetch_entry(FrameworkId framework, const Text& name) const {
  index_.prefetch(tag_of(framework, name));
}

void HostedTasks::prefetch_record(FrameworkId framework, const Text& name) const {
  const Slot slot = index_.guess(tag_of(framework, name));
  if (slot != kNone) __builtin_prefetch(&tasks_[slot]);
}

}  // namespace meseta
