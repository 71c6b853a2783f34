// HostedTasks is the table of an agent's tasks, indexed by framework and task name. A task stays in
// the table until its terminal update is acknowledged.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/agent/status_updates.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/slot_index.hpp"
#include "engine/event/info.hpp"

namespace meseta {

struct HostedTask {
  // How far the task has progressed with the launcher.
  enum class Phase : std::uint8_t {
    Waiting,   // The task has not been launched yet. It is launched when its record is durable.
    Launched,  // The launcher has been asked to launch or recover the task.
    Ended,     // The task has ended, or it was never passed to the launcher and never will be.
    Over [[deprecated("use Ended")]] = Ended,
  };

  FrameworkId framework;
  Ref<TaskInfo> info;  // The task's description, or null if this slot of the table is free.
  Text name;           // A copy of info->name, so that a lookup does not have to load `info`.
  StatusUpdates::Stream stream = StatusUpdates::kNone;
  // The task's newest state. For a checkpointed task, this is the newest state that is durable.
  TaskState state = TaskState::Staging;
  Phase phase = Phase::Ended;
  // True if each state change of the task must be durable before it is reported.
  bool checkpoint : 1 = false;
  bool holds : 1 = false;   // True if the task's resources are allocated in the agent's inventory.
  bool killed : 1 = false;  // True if the launcher or the executor has been asked to kill the task.
  bool drained : 1 = false;  // True if the task is being killed because the agent is draining.
  // True if no updates are sent for the task, because its framework or the agent was shut down.
  bool muted : 1 = false;
  bool overdue : 1 = false;  // True if the task was killed because it reached its maximum run time.
  bool unhealthy : 1 = false;  // True if the task was killed because it failed its health check.
};
static_assert(sizeof(HostedTask) == 40);

// Returns the uuid of the task's status update that has the sequence number `ordinal`.
// StatusUpdates assigns these numbers.
[[nodiscard]] Uuid update_uuid(AgentId agent, const HostedTask& task, std::uint64_t ordinal);

class HostedTasks {
 public:
  using Slot = SlotIndex::Slot;
  static constexpr Slot kNone = SlotIndex::kNone;

  // Adds a task and returns its slot. The table must not already contain a task with the same
  // framework and name.
  Slot admit(FrameworkId framework, Ref<TaskInfo> info);
  void forget(Slot slot);

  // Returns the task's slot, or kNone if the agent does not have the task.
  [[nodiscard]] Slot find(FrameworkId framework, const Text& name) const;

  HostedTask& operator[](Slot slot) { return tasks_[slot]; }
  const HostedTask& operator[](Slot slot) const { return tasks_[slot]; }
  [[nodiscard]] std::size_t size() const { return index_.size(); }

  // describe() stores, and details() returns, the details of the task's last update that remain
  // valid until its next update. Null means that there are no such details.
  void describe(Slot slot, Ref<StatusDetails> details);
  [[nodiscard]] Ref<StatusDetails> details(Slot slot) const;

  // reached() stores, and since() returns, the time at which the task entered its current state.
  // since() returns 0 if the time is unknown.
  void reached(Slot slot, Time since) { since_[slot] = since; }
  [[nodiscard]] Time since(Slot slot) const {
    const Time* const found = since_.find(slot);
    return found == nullptr ? Time{} : *found;
  }

  // Returns the slots of all tasks, sorted by framework and task name.
  [[nodiscard]] std::vector<Slot> ordered() const;

  // These two functions prefetch the memory that find() reads. Call prefetch_entry() first for the
  // index entry, and prefetch_record() later for the task itself.
  void prefetch_entry(FrameworkId framework, const Text& name) const;
  void prefetch_record(FrameworkId framework, const Text& name) const;

 private:
  static SlotIndex::Tag tag_of(FrameworkId framework, const Text& name);

  std::vector<HostedTask> tasks_;
  // The status details by slot, only for tasks that have details.
  Lookup<std::uint64_t, Ref<StatusDetails>> details_;
  // The time of the last state change by slot, only for tasks where it is known.
  Lookup<std::uint64_t, Time> since_;
  std::vector<Slot> vacant_;
  SlotIndex index_;
};

}  // namespace meseta
