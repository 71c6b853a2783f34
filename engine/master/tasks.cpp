#include "engine/master/tasks.hpp"

#include <string>
#include <string_view>
#include <utility>

#include "engine/event/messages.hpp"
#include "engine/master/announce.hpp"
#include "engine/master/declared_services.hpp"
#include "engine/master/operator_calls.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/preemption/preemption_state.hpp"
#include "engine/master/reconcile.hpp"
#include "engine/master/unreachable_tasks.hpp"

namespace meseta::master {

namespace {

std::uint64_t& counter(State& m, TaskState state) {
  return m.stats.tasks[static_cast<std::size_t>(state)];
}

// Returns the quantities that the task consumes. Shared volumes do not count.
Quantities consumed_by(const TaskRecord& task) {
  const Resources& resources = *task.info->resources;
  return resources.simple() ? resources.scalars() : resources.non_shared().quantities();
}

void release_resources(State& m, Slot slot, Time now) {
  if (m.preemption) remove_occupant(m, slot);
  const TaskRecord& task = m.tasks[slot];
  const FrameworkRecord& framework = m.frameworks[task.framework];
  m.allocator->release(framework.id, framework.roles[task.role], m.agents[task.agent].id,
                       *task.info->resources, now);
  m.allocated -= consumed_by(task);
}

void kill(State& m, Slot task, std::optional<Duration> grace, const Turn& turn) {
  TaskRecord& record = m.tasks[task];
  const AgentRecord& agent = m.agents[record.agent];
  record.kill_wanted = true;
  // Pass a grace period of 0, so that a demand does not wait for the full grace period of a task
  // that it did not preempt.
  if (m.preemption) note_killed(m, task, Duration{}, turn.now);
  // The kill is sent when the agent reregisters.
  if (agent.state != AgentState::Registered) return;
  turn.out.send(agent.session, KillTask{m.frameworks[record.framework].id, record.name, grace});
}

}  // namespace

Slot add_task(State& m, TaskRecord record) {
  if (!is_terminal(record.state)) m.allocated += consumed_by(record);
  ++counter(m, record.state);
  record.history.add(record.state);
  const Slot agent = record.agent;
  const Slot framework = record.framework;
  if (m.unreachable_tasks) forget_unreachable_task(m, {m.frameworks[framework].id, record.name});
  m.agents[agent].payload_bytes += payload_bytes(*record.info);
  const Slot task = m.tasks.make(std::move(record));
  m.tasks.enroll(m.agents[agent].tasks, task);
  m.tasks.enroll(m.frameworks[framework].tasks, task);
  announce_task(m, task);
  return task;
}

void set_state(State& m, Slot task, TaskState state, Time now) {
  TaskRecord& record = m.tasks[task];
  if (is_terminal(record.state) || record.state == state) return;
  --counter(m, record.state);
  ++counter(m, state);
  record.state = state;
  record.history.add(state);
  if (is_terminal(state)) {
    if (m.frameworks[record.framework].is_namespace()) keep_resources_of(m, task);
    return release_resources(m, task, now);
  }
  if (m.preemption) note_running(m, task);
}

void remove_task(State& m, Slot task, Time now) {
  const TaskRecord& record = m.tasks[task];
  if (!is_terminal(record.state)) release_resources(m, task, now);
  if (m.preemption) m.preemption->causes.erase(task);
  --counter(m, record.state);
  m.agents[record.agent].tasks.drop();
  m.agents[record.agent].payload_bytes -= payload_bytes(*record.info);
  m.frameworks[record.framework].tasks.drop();
  if (!m.details.empty()) m.details.erase(task);
  m.tasks.release(task);
}

void complete_task(State& m, Slot task, Time now) {
  const TaskRecord& record = m.tasks[task];
  FrameworkRecord& framework = m.frameworks[record.framework];
  const std::size_t most = m.options.completed_tasks_per_framework_max;
  framework.completed.add({framework.id, record.info, record.state}, most);
  // Prefetch the completed task that the next call will overwrite, because it is unlikely to be in
  // the CPU cache.
  if (const CompletedTask* const next = framework.completed.replaced(most)) {
    next->task.prefetch();
    __builtin_prefetch(framework.completed.replaced(most, 1));
  }
  remove_task(m, task, now);
}

void on(State& m, const Kill& call, Slot framework, const Turn& turn) {
  const Slot task = m.tasks.find(framework, call.task);
  if (task == kNoSlot) return reconcile(m, framework, call.task, call.agent, turn);
  const TaskRecord& record = m.tasks[task];
  const AgentRecord& agent = m.agents[record.agent];
  if (call.agent.valid() && call.agent != agent.id) {
    ++m.stats.refusals;
    return;
  }
  if (is_terminal(record.state)) {
    ++m.stats.ignored;
    return;
  }
  kill(m, task, call.grace, turn);
}

void on(State& m, const KillFrameworkTask& call, const Turn& turn) {
  const Slot framework = m.frameworks.find(call.framework);
  if (framework == kNoSlot) {
    const std::string why = "framework: " + to_string(call.framework) + " is unknown";
    return refuse_call(m, call.call, why, turn);
  }
  const auto refuse_it = [&](std::string_view why) {
    refuse_call(m, call.call, "task: '" + call.task.str() + "'" + std::string(why), turn);
  };
  const Slot task = m.tasks.find(framework, call.task);
  if (task == kNoSlot) return refuse_it(" is unknown");
  if (is_terminal(m.tasks[task].state)) return refuse_it(" has already ended");
  kill(m, task, {}, turn);
  reply(turn, turn.event.session, call.call, {});
}

}  // namespace meseta::master
