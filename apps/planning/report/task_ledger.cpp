#include "planning/report/task_ledger.hpp"

#include <algorithm>
#include <utility>

namespace meseta::planning {

TaskLedger::TaskLedger(const RunLayout& layout, Readers readers) : readers_(std::move(readers)) {
  for (const RunLayout::Agent& agent : layout.agents) {
    agents_.push_back({.cpus = CpuSlots(agent.has[Usage::Cpus])});
  }
}

TaskRecord* TaskLedger::find(const Key& key) {
  const std::uint32_t* const slot = slots_.find(key);
  return slot == nullptr ? nullptr : &*tasks_[*slot];
}

TaskRecord& TaskLedger::submit(const Key& key, Duration now) {
  if (TaskRecord* const known = find(key)) return *known;
  if (free_slots_.empty()) {
    free_slots_.push_back(static_cast<std::uint32_t>(tasks_.size()));
    tasks_.emplace_back();
  }
  const std::uint32_t slot = free_slots_.back();
  free_slots_.pop_back();
  slots_.insert(key, slot);
  return tasks_[slot].emplace(
      TaskRecord{.name = key.name, .framework = key.framework, .submitted = now});
}

void TaskLedger::request(const Key& key, const TaskInfo& task, Duration now) {
  TaskRecord& record = submit(key, now);
  record.state = TaskRecord::State::Starting;
  record.role = task.role;
  if (task.resources) record.amounts = Usage::amounts_of(*task.resources);
}

void TaskLedger::abandon(const Key& key, TaskRecord::State state, Duration now) {
  TaskRecord* const task = find(key);
  if (task == nullptr) return;
  task->state = state;
  emit(*task, now);
  forget(key);
}

void TaskLedger::place(const Key& key, const TaskInfo& task, Duration now) {
  release(key, now);
  const Key unplaced{.framework = key.framework, .name = key.name};
  request(unplaced, task, now);
  const std::uint32_t slot = *slots_.find(unplaced);
  slots_.erase(unplaced);
  slots_.insert(key, slot);

  TaskRecord& record = *tasks_[slot];
  Agent& agent = agents_[key.agent];
  record.agent = key.agent;
  record.cpus = agent.cpus.take(record.amounts[Usage::Cpus]);
  if (agent.free_lanes.empty()) agent.free_lanes.push_back(agent.lanes++);
  std::pop_heap(agent.free_lanes.begin(), agent.free_lanes.end(), std::greater{});
  record.lane = agent.free_lanes.back();
  agent.free_lanes.pop_back();
  readers_.placed(record, now);
}

void TaskLedger::start(const Key& key, Duration at) {
  TaskRecord* const task = find(key);
  if (task == nullptr || task->started) return;
  task->state = TaskRecord::State::Running;
  task->started = at;
}

void TaskLedger::conclude(const Key& key, TaskRecord::State state,
                          const Ref<PreemptionCause>& cause) {
  TaskRecord* const task = find(key);
  if (task == nullptr) return;
  task->state = cause ? TaskRecord::State::Preempted : state;
  task->preemption = cause;
}

void TaskLedger::release(const Key& key, Duration now) {
  TaskRecord* const task = find(key);
  if (task == nullptr) return;
  if (task->state <= TaskRecord::State::Running) task->state = TaskRecord::State::Lost;
  Agent& agent = agents_[key.agent];
  agent.cpus.release(task->cpus);
  agent.free_lanes.push_back(task->lane);
  std::push_heap(agent.free_lanes.begin(), agent.free_lanes.end(), std::greater{});
  emit(*task, now);
  forget(key);
}

void TaskLedger::finish(Duration end) {
  for (std::optional<TaskRecord>& task : tasks_) {
    if (task) emit(*task, end);
  }
  tasks_.clear();
  free_slots_.clear();
  slots_.clear();
}

void TaskLedger::emit(TaskRecord& task, Duration now) const {
  task.ended = now;
  if (task.started && *task.started > now) {
    task.started.reset();
    if (task.state == TaskRecord::State::Running) task.state = TaskRecord::State::Starting;
  }
  readers_.closed(task);
}

void TaskLedger::forget(const Key& key) {
  const std::uint32_t slot = *slots_.find(key);
  slots_.erase(key);
  tasks_[slot].reset();
  free_slots_.push_back(slot);
}

}  // namespace meseta::planning
