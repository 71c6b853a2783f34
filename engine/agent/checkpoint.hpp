// Checkpoint is the state of an agent that its stored records add up to.
//
// It has the agent's id, and the tasks of frameworks that checkpoint, each with the updates that
// were not acknowledged. A record about something unknown is ignored.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/event/records.hpp"

namespace meseta {

class Checkpoint {
 public:
  struct Task {
    Ref<TaskInfo> info;
    Ref<FrameworkInfo> owner;                   // Null if unknown.
    Time started;                               // Set if the task has started and is supervised.
    std::optional<StatusUpdate> told;           // The last update that was acknowledged.
    std::vector<StatusUpdate> updates;          // The updates that were not, in their order.
    Ref<PreemptionCause> preemption = nullptr;  // Null unless the task is a victim.

    // The newest update; null if there is none.
    [[nodiscard]] const StatusUpdate* latest() const {
      if (!updates.empty()) return &updates.back();
      return told ? &*told : nullptr;
    }
    [[nodiscard]] TaskState state() const {
      return latest() == nullptr ? TaskState::Staging : latest()->state;
    }
  };

  void apply(const Record& record);

  [[nodiscard]] AgentId agent() const { return agent_; }  // Invalid if the agent has none.
  [[nodiscard]] ClusterId cluster() const { return cluster_; }
  [[nodiscard]] const std::optional<AgentResources>& resources() const { return resources_; }
  [[nodiscard]] const std::map<TaskId, Task>& tasks() const { return tasks_; }
  // Custom executors, in the order in which they began.
  [[nodiscard]] const std::vector<ExecutorAccepted>& executors() const { return executors_; }

  // The shortest list of records that add up to this state.
  [[nodiscard]] std::vector<Record> records() const;

 private:
  void on(const AgentIdentity& record);
  void on(const AgentResources& record) { resources_ = record; }
  void on(const TaskAccepted& record);
  void on(const TaskUpdated& record);
  void on(const TaskAcknowledged& record);
  void on(const TaskForgotten& record) { tasks_.erase({record.framework, record.task}); }
  void on(const ExecutorAccepted& record);
  void on(const ExecutorForgotten& record);
  template <class Other>
  void on(const Other&) {}  // Agents do not write other records.

  AgentId agent_;
  ClusterId cluster_;
  std::optional<AgentResources> resources_;
  std::map<TaskId, Task> tasks_;
  std::vector<ExecutorAccepted> executors_;
};

// A shorter list of records that may replace these in an agent's store.
[[nodiscard]] std::vector<Record> compact_checkpoint(const std::vector<Ref<Record>>& records);

}  // namespace meseta
