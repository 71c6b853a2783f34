#include "engine/agent/checkpoint.hpp"

#include <utility>
#include <variant>

namespace meseta {

void Checkpoint::apply(const Record& record) {
  std::visit([this](const auto& fact) { on(fact); }, record);
}

void Checkpoint::on(const AgentIdentity& record) {
  // An agent gets a new id only after all tasks and executors of its old id have ended. The records
  // that say so may be missing, because the agent does not wait for them to be durable.
  if (record.agent.valid() && record.agent != agent_) {
    tasks_.clear();
    executors_.clear();
  }
  agent_ = record.agent;
  cluster_ = record.cluster;
}

void Checkpoint::on(const TaskAccepted& record) {
  Task& task = tasks_[{record.framework, record.task->name}];
  // When a task is preempted, its record is written again with the cause. In that case the task
  // must keep its updates.
  if (!task.info || !record.preemption)
    task = {.info = record.task, .owner = record.owner, .started = record.started};
  task.preemption = record.preemption;
}

void Checkpoint::on(const TaskUpdated& record) {
  const auto found = tasks_.find({record.status.framework, record.status.task});
  if (found == tasks_.end()) return;
  Task& task = found->second;
  const bool runs = record.status.state == TaskState::Running;
  if (runs && task.info->supervision && task.started == Time{}) {
    task.started = record.status.timestamp;
  }
  task.updates.push_back(record.status);
}

void Checkpoint::on(const TaskAcknowledged& record) {
  const auto found = tasks_.find({record.framework, record.task});
  if (found == tasks_.end() || found->second.updates.empty()) return;
  Task& task = found->second;
  task.told = std::move(task.updates.front());
  task.updates.erase(task.updates.begin());
}

void Checkpoint::on(const ExecutorAccepted& record) {
  // Remove a stale record that an executor of this name may have left if it never started.
  on(ExecutorForgotten{record.framework, record.executor->name});
  executors_.push_back(record);
}

void Checkpoint::on(const ExecutorForgotten& record) {
  std::erase_if(executors_, [&](const ExecutorAccepted& known) {
    return known.framework == record.framework && known.executor->name == record.executor;
  });
}

std::vector<Record> Checkpoint::records() const {
  std::vector<Record> records;
  if (agent_.valid()) records.emplace_back(AgentIdentity{agent_, cluster_});
  if (resources_) records.emplace_back(*resources_);
  for (const ExecutorAccepted& executor : executors_) records.emplace_back(executor);
  for (const auto& [id, task] : tasks_) {
    records.emplace_back(
        TaskAccepted{id.framework, task.info, task.started, task.owner, task.preemption});
    if (task.told) {
      records.emplace_back(TaskUpdated{*task.told});
      records.emplace_back(TaskAcknowledged{id.framework, id.name});
    }
    for (const StatusUpdate& status : task.updates) records.emplace_back(TaskUpdated{status});
  }
  return records;
}

std::vector<Record> compact_checkpoint(const std::vector<Ref<Record>>& records) {
  Checkpoint checkpoint;
  for (const Ref<Record>& record : records) checkpoint.apply(*record);
  return checkpoint.records();
}

}  // namespace meseta
