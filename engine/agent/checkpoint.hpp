// Checkpoint is the state of an agent, rebuilt by applying the agent's stored records in order.
//
// It contains the agent's id and the tasks of frameworks that use checkpointing, each with its
// unacknowledged updates. A record that refers to an unknown task or executor is ignored.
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
    Ref<FrameworkInfo> owner;  // The description of the task's framework, or null if it is unknown.
    // The time at which the task started to run. It is set only for a task that has checks or a
    // deadline, and is 0 otherwise.
    Time started;
    std::optional<StatusUpdate> told;   // The last update that was acknowledged, if any.
    std::vector<StatusUpdate> updates;  // The unacknowledged updates, oldest first.
    // The reason why the task was preempted, or null if it was not preempted.
    Ref<PreemptionCause> preemption = nullptr;

    // Returns the task's newest update, or null if it has no update.
    [[nodiscard]] const StatusUpdate* latest() const {
      if (!updates.empty()) return &updates.back();
      return told ? &*told : nullptr;
    }
    [[nodiscard]] TaskState state() const {
      return latest() == nullptr ? TaskState::Staging : latest()->state;
    }
  };

  void apply(const Record& record);

  // Returns the stored agent id, which is invalid if none is stored.
  [[nodiscard]] AgentId agent() const { return agent_; }
  [[nodiscard]] ClusterId cluster() const { return cluster_; }
  [[nodiscard]] const std::optional<AgentResources>& resources() const { return resources_; }
  [[nodiscard]] const std::map<TaskId, Task>& tasks() const { return tasks_; }
  // Returns the custom executors, in the order in which they were accepted.
  [[nodiscard]] const std::vector<ExecutorAccepted>& executors() const { return executors_; }

  // Returns the shortest list of records from which apply() rebuilds this state.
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
  void on(const Other&) {}  // Ignores all other record types, because agents never write them.

  AgentId agent_;
  ClusterId cluster_;
  std::optional<AgentResources> resources_;
  std::map<TaskId, Task> tasks_;
  std::vector<ExecutorAccepted> executors_;
};

// Returns a compacted list of records that describes the same state as `records`, and can replace
// them in an agent's store.
[[nodiscard]] std::vector<Record> compact_checkpoint(const std::vector<Ref<Record>>& records);

}  // namespace meseta
