#include "engine/master/preemption/occupancy.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/int128.hpp"
#include "engine/event/messages.hpp"
#include "engine/master/job_parts.hpp"
#include "engine/master/preemption/preemption_state.hpp"

namespace meseta::master {

namespace {

AwayGroup& away_group_of(State& m, const TaskRecord& record) {
  return m.preemption->frameworks[record.framework].groups[record.info->away->group];
}

void rank_occupant(const State& m, const TaskRecord& record, Occupant& occupant) {
  const FrameworkRecord& framework = m.frameworks[record.framework];
  occupant.role = framework.roles[record.role];
  const RolePriorities priorities = m.allocator->quotas().priorities(occupant.role);
  occupant.priority = priorities.effective(record.info->priority, framework.info->priority);
}

// If all tasks of a built-in executor are being killed, the executor will end too. This function
// then adds the executor's resources to the `amounts` of one of these tasks.
void count_leaving_executor(State& m, const TaskRecord& record) {
  const Ref<ExecutorInfo>& executor = record.info->executor;
  if (!executor || executor->custom) return;
  Occupants& occupants = m.preemption->occupants;
  Slot bearer = kNoSlot;
  for (const Occupant& other : occupants.on(record.agent)) {
    if (other.plain || record_of(m, other.task).framework != record.framework) continue;
    const TaskInfo& info = *record_of(m, other.task).info;
    if (!info.executor || info.executor->name != executor->name) continue;
    const bool counted = other.amounts != info.resources->ordinary();
    if (counted || other.standing != Occupant::Standing::Leaving) return;
    bearer = other.task;
  }
  if (bearer == kNoSlot) return;
  Occupant occupant = occupants.take(record.agent, bearer);
  occupant.amounts += executor->resources.ordinary();
  occupants.add(record.agent, std::move(occupant));
}

void mark_leaving(State& m, Slot agent, Occupant occupant, Time end) {
  occupant.standing = Occupant::Standing::Leaving;
  occupant.deadline = end + m.options.preemption.hold;
  occupant.present = false;
  const TaskRecord& record = record_of(m, occupant.task);
  m.preemption->occupants.add(agent, std::move(occupant));
  count_leaving_executor(m, record);
}

Duration grace_of_victim(const State& m, Duration wanted) {
  return std::clamp(wanted, Duration{}, m.options.preemption.grace_max);
}

// Returns `amount` times `run_time`, in CPU milliseconds or GPU milliseconds.
std::uint64_t work_lost(Quantity amount, Duration run_time) {
  return static_cast<std::uint64_t>(Int128{amount.milli} * run_time.ns / seconds(1).ns);
}

}  // namespace

void add_occupant(State& m, Slot task, Time launched) {
  const TaskRecord& record = record_of(m, task);
  const TaskInfo& info = *record.info;
  Occupant occupant{.task = task, .launched = launched, .amounts = info.resources->ordinary()};
  occupant.plain = !info.group && !info.away && (!info.executor || info.executor->custom) &&
                   occupant.amounts == info.resources->scalars();
  rank_occupant(m, record, occupant);
  m.preemption->occupants.add(record.agent, std::move(occupant));
  if (info.away) ++away_group_of(m, record).tasks;
}

void note_running(State& m, Slot task) {
  const TaskRecord& record = record_of(m, task);
  if (!record.info->away || record.state != TaskState::Running) return;
  Occupant occupant = m.preemption->occupants.take(record.agent, task);
  if (occupant.standing == Occupant::Standing::Staying && !std::exchange(occupant.present, true)) {
    away_group_of(m, record).add_running();
  }
  m.preemption->occupants.add(record.agent, std::move(occupant));
}

void note_killed(State& m, Slot task, std::optional<Duration> grace, Time now) {
  const TaskRecord& record = record_of(m, task);
  Occupants& occupants = m.preemption->occupants;
  if (occupants.of(record.agent, task).standing != Occupant::Standing::Staying) return;
  Occupant occupant = occupants.take(record.agent, task);
  if (occupant.present) away_group_of(m, record).remove_running(true);
  // The kill cannot be sent until the agent reregisters. So make the task overdue immediately,
  // which means that its resources do not count as about to be freed.
  if (m.agents[record.agent].state != AgentState::Registered)
    return mark_leaving(m, record.agent, std::move(occupant), now - m.options.preemption.hold);
  mark_leaving(m, record.agent, std::move(occupant),
               now + grace_of_victim(m, grace.value_or(record.info->kill_grace)));
}

void preempt(State& m, Slot task, PreemptionCause cause, const Turn& turn) {
  const TaskRecord& record = record_of(m, task);
  Occupant occupant = m.preemption->occupants.take(record.agent, task);
  cause.at = turn.now;
  cause.victim_priority = occupant.priority;
  cause.run_time = turn.now - occupant.launched;
  cause.grace = grace_of_victim(m, record.info->kill_grace);
  if (occupant.present) {
    cause.group = record.info->away->group;
    away_group_of(m, record).preempt(cause);
  }
  mark_leaving(m, record.agent, std::move(occupant), turn.now + cause.grace);
  ++m.stats.tasks_preempted;
  if (cause.loan) ++m.stats.tasks_preempted_for_loans;
  m.stats.lost_cpu_ms += work_lost(record.info->resources->cpus(), cause.run_time);
  m.stats.lost_gpu_ms += work_lost(record.info->resources->gpus(), cause.run_time);
  if (is_job_part(task)) return record_victim(m, task & ~kJobPartBit, make_ref(std::move(cause)));
  m.tasks[task].kill_wanted = true;
  const Ref<PreemptionCause> kept = m.preemption->causes[task] = make_ref(std::move(cause));
  turn.out.send(m.agents[record.agent].session,
                KillTask{m.frameworks[record.framework].id, record.name, kept->grace, kept});
}

void remove_occupant(State& m, Slot task) {
  const TaskRecord& record = record_of(m, task);
  const Occupant occupant = m.preemption->occupants.take(record.agent, task);
  count_leaving_executor(m, record);
  if (!record.info->away) return;
  AwayGroup& group = away_group_of(m, record);
  if (occupant.present) group.remove_running(record.state == TaskState::Finished);
  // A finished task shows that this group really shrinks, so discard one unconfirmed away task.
  if (record.state == TaskState::Finished) group.forget_unconfirmed_away(1);
  if (--group.tasks == 0)
    m.preemption->frameworks[record.framework].groups.erase(record.info->away->group);
}

void divide_occupant(State& m, std::span<const Slot> parts) {
  const Slot agent = record_of(m, parts.front()).agent;
  Occupant occupant = m.preemption->occupants.take(agent, parts.front());
  for (const Slot part : parts) {
    occupant.task = part;
    occupant.amounts = record_of(m, part).info->resources->ordinary();
    m.preemption->occupants.add(agent, occupant);
  }
}

void rank_occupants(State& m, Slot framework) {
  const auto rank = [&](Slot task) {
    const TaskRecord& record = record_of(m, task);
    if (is_terminal(record.state)) return;
    Occupant occupant = m.preemption->occupants.take(record.agent, task);
    rank_occupant(m, record, occupant);
    m.preemption->occupants.add(record.agent, std::move(occupant));
  };
  m.tasks.for_each(m.frameworks[framework].tasks, rank);
  for (const Slot part : job_parts_of(m, framework)) rank(part | kJobPartBit);
}

Ref<PreemptionCause> preemption_of(const State& m, Slot task) {
  const Ref<PreemptionCause>* const cause =
      m.preemption ? m.preemption->causes.find(task) : nullptr;
  return cause == nullptr ? nullptr : *cause;
}

}  // namespace meseta::master
