// TaskTable is the master's table of tasks, indexed by framework and task name.
//
// A record takes exactly one cache line. A lookup reads one index entry and the record. A name
// shares its memory with the names in messages, so comparing names rarely has to read their bytes.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/roster.hpp"
#include "engine/base/slot_index.hpp"
#include "engine/base/slots.hpp"
#include "engine/base/text.hpp"
#include "engine/event/info.hpp"
#include "engine/event/task_state.hpp"
#include "engine/master/tables/task_history.hpp"

namespace meseta {

struct alignas(64) TaskRecord {
  Text name;
  Ref<TaskInfo> info;
  // The uuid of the last update that was forwarded to the framework. It is invalid if there is no
  // such uuid.
  Uuid status_uuid;
  TaskHistory history;  // The values that `state` has had since this master was elected.
  Slot agent = kNoSlot;
  Slot framework = kNoSlot;
  // A number that TaskTable changes each time the slot is reused, to detect stale roster entries.
  std::uint32_t generation = 0;
  std::uint16_t role = 0;  // An index into FrameworkRecord::roles.
  // The task's newest state. It never changes once it is terminal.
  TaskState state = TaskState::Staging;
  // The state in the last update that was forwarded to the framework.
  TaskState status_state = TaskState::Staging;
  // True if an update has been forwarded, so that `status_state` is valid.
  bool has_status = false;
  // True if a kill has been requested. The kill is sent again when the agent reregisters.
  bool kill_wanted = false;
  // A temporary flag during an agent's reregistration. It is true if the agent has reported this
  // task.
  bool seen = false;
  // True if the task was missing when its agent reregistered, and must not be launched again.
  bool missing_at_reregister = false;

  // Returns the state that the framework was last told. `state` can be newer, if the update for it
  // has not been forwarded yet.
  [[nodiscard]] TaskState told() const { return has_status ? status_state : state; }
};
static_assert(sizeof(TaskRecord) == 64);

class TaskTable {
 public:
  // Adds a task and returns its slot. The framework must not already have a task with this name.
  Slot make(TaskRecord record);
  void release(Slot slot);

  // Returns the slot of the framework's task with this name, or kNoSlot if there is none.
  [[nodiscard]] Slot find(Slot framework, const Text& name) const;

  // Returns the slot that find() will probably return, without comparing names. It is used for
  // prefetching.
  [[nodiscard]] Slot guess(Slot framework, const Text& name) const {
    return index_.guess(tag_of(framework, name));
  }
  void prefetch_index(Slot framework, const Text& name) const {
    index_.prefetch(tag_of(framework, name));
  }

  TaskRecord& operator[](Slot slot) { return slots_[slot]; }
  const TaskRecord& operator[](Slot slot) const { return slots_[slot]; }
  [[nodiscard]] std::size_t size() const { return index_.size(); }

  // Adds a task to `roster`, which is the list of tasks of its agent or of its framework.
  void enroll(Roster& roster, Slot slot) {
    roster.add({slot, slots_[slot].generation},
               [this](Roster::Entry entry) { return lives(entry); });
  }
  // Calls `visit(slot)` for each task in the roster, in the order in which they were added. `visit`
  // may remove its own task from the roster and release that task.
  template <class Visit>
  void for_each(const Roster& roster, Visit visit) const {
    roster.for_each([this](Roster::Entry entry) { return lives(entry); }, visit);
  }
  // Returns true if the roster entry's task has not been released.
  [[nodiscard]] bool lives(Roster::Entry entry) const {
    return slots_[entry.slot].generation == entry.generation;
  }

 private:
  static SlotIndex::Tag tag_of(Slot framework, const Text& name) {
    return SlotIndex::tag(LookupHash::mix(name.hash() + framework));
  }

  Slots<TaskRecord> slots_;
  // The generation that was assigned to the most recently added task. Free slots have generation 0.
  std::uint32_t last_generation_ = 0;
  SlotIndex index_;
};

}  // namespace meseta
