// A JobPart is a group of identical tasks of one job on one agent, which use the resources of an
// allotment (see allotments.hpp).
//
// Preemption treats a job part as one large task until it chooses victims on that agent. Only then
// is the job part split into one part per task.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/master/state.hpp"

namespace meseta::master {

struct JobPart {
  // A task record that has the combined resources of all tasks of this part. It is not in any
  // TaskTable.
  TaskRecord record;
  Ref<TaskInfo> task_info;  // The description of a single task of this part.
  std::uint32_t job = 0;
  std::uint32_t first = 0;  // The index within the job of this part's first task.
  std::uint32_t tasks = 1;
};

struct JobAllocations {
  struct OnAgent {
    std::vector<Slot> parts;
    // While an Allot call is being handled, the index of the bundle with this agent's offers.
    // Otherwise kNoSlot.
    Slot bundle = kNoSlot;
  };
  struct UnreportedVictim {
    Slot framework = kNoSlot;
    AllotmentPreempted::Victim victim;
  };
  Slots<JobPart> parts;
  std::vector<OnAgent> agents;  // The job parts on each agent, indexed by the agent's slot.
  // The victims whose frameworks have not been notified yet. It is empty between rounds of
  // preemption.
  std::vector<UnreportedVictim> unreported;
};

// Preemption identifies both tasks and job parts ("occupants") by a slot. This bit is set in the
// slot of a job part.
inline constexpr Slot kJobPartBit = Slot{1} << 31U;

[[nodiscard]] inline bool is_job_part(Slot occupant) { return (occupant & kJobPartBit) != 0; }

[[nodiscard]] inline const TaskRecord& record_of(const State& m, Slot occupant) {
  return is_job_part(occupant) ? m.allotments->parts[occupant & ~kJobPartBit].record
                               : m.tasks[occupant];
}

JobAllocations::OnAgent& job_allocations_on(State& m, Slot agent);
// Adds a job part. The caller is responsible for marking its resources as used in the allocator.
void add_job_part(State& m, JobPart part, Time now);
// Removes a job part and releases its resources. The caller must remove it from its agent's list of
// parts.
void end_job_part(State& m, Slot part, TaskState state, Time now);
// Splits a job part in two. It keeps its first `tasks` tasks, and a new job part gets the rest.
// Neither part may be empty.
void cut_job_part(State& m, Slot part, std::uint32_t tasks);
// Splits all job parts on the agent, so that each has exactly one task.
void split_into_tasks(State& m, Slot agent);
[[nodiscard]] std::vector<Slot> job_parts_of(const State& m, Slot framework);

// Records that a job part, which must have exactly one task, is preempted. The next call of
// notify_of_victims() notifies its framework.
void record_victim(State& m, Slot part, Ref<PreemptionCause> cause);
void notify_of_victims(State& m, const Turn& turn);

}  // namespace meseta::master
