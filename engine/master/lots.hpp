// A Lot is the equal tasks of one job on one agent, in room that is allotted. See allotments.hpp.
//
// Preemption takes a lot for one large task, until it chooses victims on that agent. Only then
// does each task get a lot of its own.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/master/state.hpp"

namespace meseta::master {

struct Lot {
  TaskRecord record;  // With the resources of all its tasks. It is in no TaskTable.
  Ref<TaskInfo> one;  // What each of them is like.
  std::uint32_t job = 0;
  std::uint32_t first = 0;  // Index in the job.
  std::uint32_t tasks = 1;
};

struct Allotments {
  struct OnAgent {
    std::vector<Slot> lots;
    Slot bundle = kNoSlot;  // During a call: where its offers are.
  };
  struct Untold {
    Slot framework = kNoSlot;
    AllotmentPreempted::Victim victim;
  };
  Slots<Lot> lots;
  std::vector<OnAgent> agents;  // By slot.
  std::vector<Untold> untold;   // Empty between rounds of preemption.
};

// The slot of an occupant has this bit if it is that of a lot.
inline constexpr Slot kLotBit = Slot{1} << 31U;

[[nodiscard]] inline bool is_lot(Slot occupant) { return (occupant & kLotBit) != 0; }

[[nodiscard]] inline const TaskRecord& record_of(const State& m, Slot occupant) {
  return is_lot(occupant) ? m.allotments->lots[occupant & ~kLotBit].record : m.tasks[occupant];
}

Allotments::OnAgent& allotments_on(State& m, Slot agent);
// Its room must be used already.
void add_lot(State& m, Lot lot, Time now);
// Releases its room. The caller takes it from the list of its agent.
void end_lot(State& m, Slot lot, TaskState state, Time now);
// It keeps so many of its tasks, and the others get a new lot. Both must have some.
void cut_lot(State& m, Slot lot, std::uint32_t tasks);
// Gives each task on the agent a lot of its own.
void single_out(State& m, Slot agent);
[[nodiscard]] std::vector<Slot> lots_of(const State& m, Slot framework);

// The lot has one task. Its framework hears of it in the next call of the second function.
void note_victim(State& m, Slot lot, Ref<PreemptionCause> cause);
void tell_of_victims(State& m, const Turn& turn);

}  // namespace meseta::master
