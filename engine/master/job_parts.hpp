// A JobPart is the equal tasks of one job on one agent, in room that is allotted. See
// allotments.hpp.
//
// Preemption takes a job part for one large task, until it chooses victims on that agent. Only then
// does each task get a job part of its own.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/master/state.hpp"

namespace meseta::master {

struct JobPart {
  TaskRecord record;  // With the resources of all its tasks. It is in no TaskTable.
  Ref<TaskInfo> one;  // What each of them is like.
  std::uint32_t job = 0;
  std::uint32_t first = 0;  // Index in the job.
  std::uint32_t tasks = 1;
};

struct JobAllocations {
  struct OnAgent {
    std::vector<Slot> parts;
    Slot bundle = kNoSlot;  // During a call: where its offers are.
  };
  struct Untold {
    Slot framework = kNoSlot;
    AllotmentPreempted::Victim victim;
  };
  Slots<JobPart> parts;
  std::vector<OnAgent> agents;  // By slot.
  std::vector<Untold> untold;   // Empty between rounds of preemption.
};

// The slot of an occupant has this bit if it is that of a job part.
inline constexpr Slot kJobPartBit = Slot{1} << 31U;

[[nodiscard]] inline bool is_job_part(Slot occupant) { return (occupant & kJobPartBit) != 0; }

[[nodiscard]] inline const TaskRecord& record_of(const State& m, Slot occupant) {
  return is_job_part(occupant) ? m.allotments->parts[occupant & ~kJobPartBit].record
                               : m.tasks[occupant];
}

JobAllocations::OnAgent& job_allocations_on(State& m, Slot agent);
// Its room must be used already.
void add_job_part(State& m, JobPart part, Time now);
// Releases its room. The caller takes it from the list of its agent.
void end_job_part(State& m, Slot part, TaskState state, Time now);
// It keeps so many of its tasks, and the others get a new job part. Both must have some.
void cut_job_part(State& m, Slot part, std::uint32_t tasks);
// Gives each task on the agent a job part of its own.
void single_out(State& m, Slot agent);
[[nodiscard]] std::vector<Slot> job_parts_of(const State& m, Slot framework);

// The job part has one task. Its framework hears of it in the next call of the second function.
void note_victim(State& m, Slot part, Ref<PreemptionCause> cause);
void tell_of_victims(State& m, const Turn& turn);

}  // namespace meseta::master
