#include "backends/linux/daemon/pages/removed_tasks.hpp"

namespace meseta {

CompletedTasks::Entry CompletedTasks::nth(std::uint64_t number) const {
  if (number >= added() || number + size() < added()) return {};
  // Use binary search to find how many removed tasks ended before the task with this number.
  std::uint64_t before = removed_.added() - removed_.size();
  for (std::uint64_t end = removed_.added(); before < end;) {
    const std::uint64_t middle = before + (end - before) / 2;
    if (removed_.nth(middle)->number < number) {
      before = middle + 1;
    } else {
      end = middle;
    }
  }
  if (const Numbered* const next = removed_.nth(before); next != nullptr && next->number == number)
    return {next->task->info, next->task->state(), next->task};
  const CompletedTask* const task = kept_.nth(number - before);
  return task == nullptr ? Entry{} : Entry{task->task, task->state, nullptr};
}

const RemovedTasks::FrameworkTasks& RemovedTasks::of(FrameworkId framework) const {
  static const FrameworkTasks kNone;
  const auto found = frameworks_.find(framework);
  return found == frameworks_.end() ? kNone : found->second;
}

SharedRemovedTask RemovedTasks::unreachable(FrameworkId framework, const Text& name) const {
  const FrameworkTasks& tasks = of(framework);
  const auto key = tasks.keys.find(name);
  return key == tasks.keys.end() ? nullptr : tasks.unreachable.at(key->second);
}

std::uint64_t RemovedTasks::in_state_unreachable() const {
  std::uint64_t count = 0;
  for (const auto& [id, tasks] : frameworks_) count += tasks.in_state_unreachable;
  return count;
}

void RemovedTasks::add_unreachable(RemovedTask task) {
  const auto shared = std::make_shared<const RemovedTask>(std::move(task));
  erase_unreachable(shared->framework, shared->info->name);
  FrameworkTasks& tasks = frameworks_[shared->framework];
  const std::uint64_t key = next_key_++;
  tasks.unreachable.emplace(key, shared);
  tasks.keys.emplace(shared->info->name, key);
  by_agent_.emplace(std::pair(shared->agent, key), shared);
  if (shared->state() == TaskState::Unreachable) ++tasks.in_state_unreachable;
  if (tasks.unreachable.size() <= kUnreachableMax) return;
  const SharedRemovedTask oldest = tasks.unreachable.begin()->second;
  erase_unreachable(oldest->framework, oldest->info->name);
}

void RemovedTasks::add_ended(RemovedTask task, const Recent<CompletedTask>& kept, std::size_t max) {
  Recent<CompletedTasks::Numbered>& ended = frameworks_[task.framework].ended;
  ended.add({kept.added() + ended.added(), std::make_shared<const RemovedTask>(std::move(task))},
            max);
}

void RemovedTasks::erase_unreachable(FrameworkId framework, const Text& name) {
  const SharedRemovedTask task = unreachable(framework, name);
  if (!task) return;
  FrameworkTasks& tasks = frameworks_[framework];
  const std::uint64_t key = tasks.keys.extract(name).mapped();
  tasks.unreachable.erase(key);
  by_agent_.erase({task->agent, key});
  if (task->state() == TaskState::Unreachable) --tasks.in_state_unreachable;
}

std::vector<SharedRemovedTask> RemovedTasks::take_unreachable(AgentId agent) {
  std::vector<SharedRemovedTask> tasks;
  for (auto one = by_agent_.lower_bound({agent, 0});
       one != by_agent_.end() && one->first.first == agent; ++one) {
    tasks.push_back(one->second);
  }
  for (const SharedRemovedTask& task : tasks) erase_unreachable(task->framework, task->info->name);
  return tasks;
}

void RemovedTasks::erase(FrameworkId framework) {
  for (const auto& [key, task] : of(framework).unreachable) by_agent_.erase({task->agent, key});
  frameworks_.erase(framework);
}

}  // namespace meseta
