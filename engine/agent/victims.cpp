#include "engine/agent/victims.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "engine/agent/executors.hpp"
#include "engine/agent/tasks.hpp"

namespace meseta::agent {

namespace {

// Limits the grace period of the other tasks in a victim's group. If the master's kill for such a
// task is lost, the agent does not know the master's limit.
constexpr Duration kGroupGraceMax = minutes(10);

void mark_victim(State& a, Slot slot, const Ref<PreemptionCause>& cause, const Turn& turn) {
  a.victims->hosted[slot].cause = cause;
  const HostedTask& task = a.tasks[slot];
  if (task.phase == Phase::Ended) return release_victim(a, slot, turn);
  if (has_custom_executor(task))
    turn.arm(AlarmKind::Victim, slot, turn.now + cause->grace + kVictimExtraGrace);
  if (!task.checkpoint) return;
  a.journal.save(slot,
                 TaskAccepted{task.framework, task.info, {}, a.owners.find(task.framework), cause},
                 turn.out);
}

// Marks the other tasks in the victim's group as victims too. This is needed because the end of one
// task can end the whole group before the master's other kills arrive.
void mark_group_victims(State& a, const HostedTask& victim, const PreemptionCause& cause,
                        const Turn& turn) {
  for (const Text& name : victim.info->group->tasks) {
    const Slot slot = a.tasks.find(victim.framework, name);
    if (slot == kNoSlot || a.victims->hosted.contains(slot)) continue;
    const HostedTask& task = a.tasks[slot];
    if (task.killed || task.phase == Phase::Ended || !(task.info->group == victim.info->group))
      continue;
    PreemptionCause member_cause = cause;
    member_cause.grace = std::min(task.info->kill_grace, std::max(cause.grace, kGroupGraceMax));
    member_cause.group = Text();
    mark_victim(a, slot, make_ref(std::move(member_cause)), turn);
  }
}

bool shares_executor_with_others(const State& a, const HostedTask& victim) {
  return std::ranges::any_of(a.tasks.ordered(), [&](Slot slot) {
    const HostedTask& task = a.tasks[slot];
    return task.framework == victim.framework && task.phase != Phase::Ended &&
           has_custom_executor(task) && task.info->executor->name == victim.info->executor->name &&
           !a.victims->hosted.contains(slot);
  });
}

}  // namespace

void preempt_task(State& a, Slot slot, const Ref<PreemptionCause>& cause, const Turn& turn) {
  const HostedTask& task = a.tasks[slot];
  if (task.muted) return;
  if (!a.victims) a.victims = std::make_shared<Victims>();
  const auto known = a.victims->hosted.find(slot);
  if (known == a.victims->hosted.end() || !(*known->second.cause == *cause)) {
    mark_victim(a, slot, cause, turn);
    if (task.info->group) mark_group_victims(a, task, *cause, turn);
    // If the task is already being killed, kill it again, because the earlier kill may have a
    // longer grace period.
    if (task.killed && task.phase == Phase::Launched && !has_custom_executor(task))
      turn.out.kill(task.framework, task.name, cause->grace);
  }
  kill_task(a, slot, cause->grace, turn);
}

void recover_victim(State& a, Slot slot, const Ref<PreemptionCause>& cause, const Turn& turn) {
  if (!a.victims) a.victims = std::make_shared<Victims>();
  a.victims->hosted[slot].cause = cause;
  if (is_terminal(a.tasks[slot].state)) return release_victim(a, slot, turn);
  if (!has_custom_executor(a.tasks[slot])) return;
  turn.arm(AlarmKind::Victim, slot,
           turn.now + a.options.executor_reregistration_timeout + cause->grace + kVictimExtraGrace);
}

void on_victim_alarm(State& a, Slot slot, const Turn& turn) {
  const HostedTask& task = a.tasks[slot];
  const Text& name = task.info->executor->name;
  if (bool& overdue = a.victims->hosted.at(slot).overdue; !overdue) {
    if (shares_executor_with_others(a, task))
      return turn.arm(AlarmKind::Victim, slot, turn.now + kVictimExtraGrace);
    overdue = true;
    a.custom_executors.shut_down(ShutdownExecutor{task.framework, a.id, name}, turn.now, turn.out);
    return turn.arm(AlarmKind::Victim, slot, turn.now + a.options.executor_shutdown_grace);
  }
  // Kill the executor by force, because it may have requested an arbitrarily long shutdown grace
  // period.
  turn.out.kill(task.framework, process_name(name), Duration{});
}

void kill_victims(State& a, const Turn& turn) {
  const auto all = a.victims->hosted;
  for (const auto& [slot, victim] : all) kill_task(a, slot, victim.cause->grace, turn);
}

void release_victim(State& a, Slot slot, const Turn& turn) {
  const auto found = a.victims->hosted.find(slot);
  if (found == a.victims->hosted.end()) return;
  const HostedTask& task = a.tasks[slot];
  if (has_custom_executor(task)) turn.disarm(AlarmKind::Victim, slot);
  a.victims->past.add({task.framework, task.name, found->second.cause},
                      task.info->resources->scalars(), turn.now);
}

void add_preemption_cause(const State& a, Slot slot, TaskStatus& end) {
  const auto found = a.victims->hosted.find(slot);
  if (found == a.victims->hosted.end()) return;
  const bool by_itself = end.state == TaskState::Finished || end.state == TaskState::Failed;
  if (by_itself && !has_custom_executor(a.tasks[slot])) return;
  end.state = TaskState::Gone;
  end.source = StatusSource::Agent;
  end.reason = StatusReason::ContainerPreempted;
  end.message = found->second.cause->message();
}

std::vector<PreemptedTask> victims_to_report(const State& a) {
  std::vector<PreemptedTask> all = a.victims->past.list();
  for (const auto& [slot, victim] : a.victims->hosted) {
    // Use the task's state and not its phase, because for the master a task is running until its
    // terminal update is durable.
    const HostedTask& task = a.tasks[slot];
    if (!is_terminal(task.state)) all.push_back({task.framework, task.name, victim.cause});
  }
  return all;
}

}  // namespace meseta::agent
