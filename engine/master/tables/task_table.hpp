// TaskTable is the master's table of tasks, found by framework and name.
//
// A record is one cache line. A lookup reads the record and one entry of the index. Names are
// shared with messages, so comparing them rarely reads their bytes.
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
  Uuid status_uuid;     // The uuid of the last forwarded update. Invalid if it has none.
  TaskHistory history;  // The values of `state` since this master's election.
  Slot agent = kNoSlot;
  Slot framework = kNoSlot;
  std::uint32_t generation = 0;                 // Set by TaskTable for each use of the slot.
  std::uint16_t role = 0;                       // An index into FrameworkRecord::roles.
  TaskState state = TaskState::Staging;         // The newest state. A terminal one never changes.
  TaskState status_state = TaskState::Staging;  // The state in the last forwarded update.
  bool has_status = false;                      // An update was forwarded.
  bool kill_wanted = false;                     // The kill is repeated when the agent reregisters.
  bool seen = false;                            // Used only while an agent reregisters.
  bool missed = false;                          // Its agent was asked for it, so it is not resent.

  // The state that the framework knows. `state` can be newer, if its update is not forwarded yet.
  [[nodiscard]] TaskState told() const { return has_status ? status_state : state; }
};
static_assert(sizeof(TaskRecord) == 64);

class TaskTable {
 public:
  // The framework must have no other task with this name.
  Slot make(TaskRecord record);
  void release(Slot slot);

  // Returns kNoSlot if there is none.
  [[nodiscard]] Slot find(Slot framework, const Text& name) const;

  // The task that find() will probably return. Used for prefetching.
  [[nodiscard]] Slot guess(Slot framework, const Text& name) const {
    return index_.guess(tag_of(framework, name));
  }
  void prefetch_index(Slot framework, const Text& name) const {
    index_.prefetch(tag_of(framework, name));
  }

  TaskRecord& operator[](Slot slot) { return slots_[slot]; }
  const TaskRecord& operator[](Slot slot) const { return slots_[slot]; }
  [[nodiscard]] std::size_t size() const { return index_.size(); }

  // Adds a task to the roster of its agent or its framework.
  void enroll(Roster& roster, Slot slot) {
    roster.add({slot, slots_[slot].generation},
               [this](Roster::Entry entry) { return lives(entry); });
  }
  // Calls `visit(slot)` for each task, in the order of adding. `visit` may drop the task it is
  // called with from the roster and release it.
  template <class Visit>
  void for_each(const Roster& roster, Visit visit) const {
    roster.for_each([this](Roster::Entry entry) { return lives(entry); }, visit);
  }
  // Whether an entry of a roster still refers to its task.
  [[nodiscard]] bool lives(Roster::Entry entry) const {
    return slots_[entry.slot].generation == entry.generation;
  }

 private:
  static SlotIndex::Tag tag_of(Slot framework, const Text& name) {
    return SlotIndex::tag(LookupHash::mix(name.hash() + framework));
  }

  Slots<TaskRecord> slots_;
  std::uint32_t generations_ = 0;  // The latest generation of a task. Free slots have 0.
  SlotIndex index_;
};

}  // namespace meseta
