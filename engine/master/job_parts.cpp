#include "engine/master/job_parts.hpp"

#include <map>
#include <memory>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/master/preemption/occupancy.hpp"

namespace meseta::master {

namespace {

Slot enter_job_part(State& m, JobPart part) {
  JobAllocations::OnAgent& on = job_allocations_on(m, part.record.agent);
  return on.parts.emplace_back(m.allotments->parts.make(std::move(part)));
}

JobPart cut_from_job_part(JobPart part, std::uint32_t from, std::uint32_t tasks) {
  part.record.info = part.task_info;
  part.first += from;
  part.tasks = tasks;
  if (tasks == 1) return part;
  Resources all;
  for (std::uint32_t i = 0; i < tasks; ++i) all.add(*part.task_info->resources);
  TaskInfo joined = *part.task_info;
  joined.resources = make_ref(std::move(all));
  part.record.info = make_ref(std::move(joined));
  return part;
}

// Splits a job part. It keeps its first `first` tasks, and the remaining tasks go into new job
// parts of `each` tasks.
void divide_job_part(State& m, Slot part, std::uint32_t first, std::uint32_t each) {
  const JobPart all = std::move(m.allotments->parts[part]);
  m.allotments->parts[part] = cut_from_job_part(all, 0, first);
  std::vector<Slot> occupants{part | kJobPartBit};
  for (std::uint32_t from = first; from < all.tasks; from += each) {
    occupants.push_back(enter_job_part(m, cut_from_job_part(all, from, each)) | kJobPartBit);
  }
  if (m.preemption) divide_occupant(m, occupants);
}

}  // namespace

JobAllocations::OnAgent& job_allocations_on(State& m, Slot agent) {
  if (!m.allotments) m.allotments = std::make_shared<JobAllocations>();
  if (agent >= m.allotments->agents.size()) m.allotments->agents.resize(agent + std::size_t{1});
  return m.allotments->agents[agent];
}

void add_job_part(State& m, JobPart part, Time now) {
  // An AwayLimit counts individual tasks, so give each task its own job part.
  if (m.preemption && part.task_info->away && part.tasks > 1) {
    for (std::uint32_t i = 0; i < part.tasks; ++i)
      add_job_part(m, cut_from_job_part(part, i, 1), now);
    return;
  }
  const Slot slot = enter_job_part(m, std::move(part));
  if (!m.preemption) return;
  add_occupant(m, slot | kJobPartBit, now);
  note_running(m, slot | kJobPartBit);
}

void end_job_part(State& m, Slot part, TaskState state, Time now) {
  TaskRecord& record = m.allotments->parts[part].record;
  record.state = state;
  if (m.preemption) remove_occupant(m, part | kJobPartBit);
  const FrameworkRecord& owner = m.frameworks[record.framework];
  m.allocator->release(owner.id, owner.roles[record.role], m.agents[record.agent].id,
                       *record.info->resources, now);
  m.allotments->parts.release(part);
}

void cut_job_part(State& m, Slot part, std::uint32_t tasks) {
  divide_job_part(m, part, tasks, m.allotments->parts[part].tasks - tasks);
}

void split_into_tasks(State& m, Slot agent) {
  if (!m.allotments) return;
  for (const Slot part : std::vector(job_allocations_on(m, agent).parts)) {
    if (m.allotments->parts[part].tasks > 1) divide_job_part(m, part, 1, 1);
  }
}

std::vector<Slot> job_parts_of(const State& m, Slot framework) {
  std::vector<Slot> own;
  if (!m.allotments) return own;
  for (const JobAllocations::OnAgent& on : m.allotments->agents) {
    for (const Slot part : on.parts) {
      if (m.allotments->parts[part].record.framework == framework) own.push_back(part);
    }
  }
  return own;
}

void record_victim(State& m, Slot part, Ref<PreemptionCause> cause) {
  const JobPart& victim = m.allotments->parts[part];
  CHECK(victim.tasks == 1);
  m.allotments->unreported.push_back(
      {victim.record.framework, {victim.job, victim.first, std::move(cause)}});
}

void notify_of_victims(State& m, const Turn& turn) {
  if (!m.allotments) return;
  std::map<Slot, AllotmentPreempted> messages;
  for (JobAllocations::UnreportedVictim& one : std::exchange(m.allotments->unreported, {})) {
    messages[one.framework].victims.push_back(std::move(one.victim));
  }
  for (auto& [framework, message] : messages) {
    const FrameworkRecord& owner = m.frameworks[framework];
    if (owner.state == FrameworkState::Connected) turn.out.send(owner.session, std::move(message));
  }
}

}  // namespace meseta::master
