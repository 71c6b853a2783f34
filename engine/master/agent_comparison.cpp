#include "engine/master/agent_comparison.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "engine/base/probe.hpp"
#include "engine/event/messages.hpp"
#include "engine/master/agent_calls.hpp"
#include "engine/master/agents.hpp"
#include "engine/master/allocator_input.hpp"
#include "engine/master/allotments.hpp"
#include "engine/master/announce.hpp"
#include "engine/master/declared_services.hpp"
#include "engine/master/executors.hpp"
#include "engine/master/lost_agents.hpp"
#include "engine/master/maintenance.hpp"
#include "engine/master/operations.hpp"
#include "engine/master/preemption/held_over.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/quota_recovery.hpp"
#include "engine/master/reported_operations.hpp"
#include "engine/master/tasks.hpp"
#include "engine/master/unreachable_tasks.hpp"
#include "engine/master/updates.hpp"

namespace meseta::master {

namespace {

using Running = RegisterAgent::Running;

// Copies into `record` the update, if any, for which the agent is still waiting for an
// acknowledgement. The framework gets no newer update of the task until it has acknowledged that
// update.
void copy_unacked_update(TaskRecord& record, const Running& running) {
  if (!running.status_uuid.valid()) return;
  record.status_uuid = running.status_uuid;
  record.status_state = running.status_state;
  record.has_status = true;
}

void add_reported_task(State& m, Slot agent, Slot framework, const Running& running,
                       bool was_given_up, const Turn& turn) {
  FrameworkRecord& owner = m.frameworks[framework];
  const TaskInfo& info = *running.task;
  TaskRecord record{.name = info.name,
                    .info = running.task,
                    .agent = agent,
                    .framework = framework,
                    .role = owner.place_of(info.role.empty() ? owner.default_role() : info.role),
                    .state = running.state,
                    .seen = true};
  copy_unacked_update(record, running);
  if (!is_terminal(running.state)) {
    m.allocator->occupy(owner.id, owner.roles[record.role], m.agents[agent].id, *info.resources,
                        turn.now);
  }
  const Slot task = add_task(m, std::move(record));
  if (m.preemption && !is_terminal(running.state)) {
    add_occupant(m, task, Time{} < running.since ? std::min(running.since, turn.now) : turn.now);
  }
  if (running.details) m.details[task] = running.details;
  if (owner.is_namespace() && is_terminal(running.state)) {
    keep_resources_of(m, task);
    // Agents do not report executors that have ended. So keep the executor's resources when the
    // last task of its group is added.
    if (info.group && info.group->tasks.back() == info.name) {
      keep_resources_of(m, {.info = info.executor,
                            .agent = agent,
                            .framework = framework,
                            .role = m.tasks[task].role});
    }
  }
  // Tell the framework that the task is reachable again. Skip this if the task has ended but
  // earlier updates are still pending, because the agent then sends all of them in order.
  if (was_given_up && is_terminal(running.state) == is_terminal(m.tasks[task].told())) {
    // Do not change this text. Many recorded histories contain it, and their digests would change.
    tell_of(m, task, m.tasks[task].told(), StatusReason::AgentReregistered, Text("Agent is back"),
            turn);
  }
}

void repeat_kill(State& m, Slot task, const Turn& turn) {
  const TaskRecord& record = m.tasks[task];
  KillTask kill{m.frameworks[record.framework].id, record.name, {}, preemption_of(m, task)};
  if (kill.preemption) kill.grace = kill.preemption->grace;
  turn.out.send(m.agents[record.agent].session, std::move(kill));
}

// Returns true if the task has an executor that the agent's registration does not list, so that the
// launch must start it. A listed executor is never started again, because a report of its exit may
// be in flight and would release the resources of the new executor.
bool starts_executor(const RegisterAgent& message, FrameworkId framework, const TaskInfo& task) {
  const auto matches = [&](const RegisterAgent::Hosted& one) {
    return one.framework == framework && one.executor->name == task.executor->name;
  };
  return task.executor && std::none_of(message.executors.begin(), message.executors.end(), matches);
}

// Handles a task that the master knows but the agent did not report. If the task is neither
// launched again nor terminal, it is added to `missed`. The agent then sends the terminal update,
// because only the agent resends updates until they are acknowledged.
void handle_unreported(State& m, Slot task, const RegisterAgent& message, MissedTasks& missed,
                       const Turn& turn) {
  TaskRecord& record = m.tasks[task];
  const FrameworkRecord& owner = m.frameworks[record.framework];
  if (is_launched_again(m, record)) {
    PROBE("master: a launch is repeated");
    start_again(m, task, turn.now);
    const bool custom = record.info->executor && record.info->executor->custom;
    turn.out.send(m.agents[record.agent].session,
                  RunTask{.framework = owner.id,
                          .task = record.info,
                          .new_executor = starts_executor(message, owner.id, *record.info),
                          .checkpoint = owner.info->checkpoint,
                          .owner = custom || m.cluster.valid() ? owner.info : nullptr});
    if (record.kill_wanted) repeat_kill(m, task, turn);
    return;
  }
  if (!is_terminal(record.state)) {
    record.missing_at_reregister = true;
    return missed.tasks.push_back({owner.id, record.info});
  }
  tell_of(m, task, record.state, StatusReason::Reconciliation, Text("Task is unknown to the agent"),
          turn);
  remove_task(m, task, turn.now);
}

// Adds the tasks that an agent reports as completed before this master's election. The master
// already knows tasks that ended later. If a framework has too many, the first ones reported are
// kept, because the order in which they ended is unknown.
void add_completed_tasks(State& m, const std::vector<CompletedTask>& completed) {
  const std::uint32_t most = m.options.completed_tasks_per_framework_max;
  for (const CompletedTask& task : completed) {
    const Slot framework = m.frameworks.find(task.framework);
    if (framework == kNoSlot || m.frameworks[framework].completed.size() >= most) continue;
    m.frameworks[framework].completed.add(task, most);
  }
}

void reconcile_tasks(State& m, Slot agent, const RegisterAgent& message, bool was_given_up,
                     const Turn& turn) {
  std::vector<Slot> known;
  m.tasks.for_each(m.agents[agent].tasks, [&](Slot task) { known.push_back(task); });
  std::vector<FrameworkId> ended;
  for (const Running& running : message.tasks) {
    const Slot framework = m.frameworks.find(running.framework);
    if (framework == kNoSlot || !m.frameworks[framework].info) {
      ended.push_back(running.framework);
      continue;
    }
    const Slot task = m.tasks.find(framework, running.task->name);
    if (task == kNoSlot) {
      // Skip a task that has ended and whose updates are all acknowledged.
      if (is_terminal(running.state) && !running.status_uuid.valid()) continue;
      if (was_given_up) PROBE("master: a task of an unreachable agent returns");
      add_reported_task(m, agent, framework, running, was_given_up, turn);
      continue;
    }
    if (m.tasks[task].agent != agent) {
      PROBE("master: a task returns whose id is in use on another agent");
      // While this agent was unreachable, a new task with the same name was launched on another
      // agent. Kill the old task.
      turn.out.send(m.agents[agent].session, KillTask{running.framework, running.task->name});
      continue;
    }
    if (std::exchange(m.tasks[task].seen, true)) continue;
    copy_unacked_update(m.tasks[task], running);
    const bool preempted = running.state == TaskState::Killed && preemption_of(m, task);
    if (preempted && m.tasks[task].status_state == TaskState::Killed)
      m.tasks[task].status_state = TaskState::Gone;
    const TaskState state = preempted ? TaskState::Gone : running.state;
    announce_state(m, task, state, StatusReason::AgentReregistered, turn.now);
    set_state(m, task, state, turn.now);
    if (m.tasks[task].kill_wanted && !is_terminal(running.state)) repeat_kill(m, task, turn);
  }
  MissedTasks missed;
  for (const Slot task : known) {
    if (!m.tasks[task].seen) handle_unreported(m, task, message, missed, turn);
  }
  if (!missed.tasks.empty()) turn.out.send(m.agents[agent].session, std::move(missed));
  for (const RegisterAgent::Hosted& hosted : message.executors) {
    const Slot framework = m.frameworks.find(hosted.framework);
    if (framework == kNoSlot || !m.frameworks[framework].info) ended.push_back(hosted.framework);
  }
  compare_executors(m, agent, message, turn);
  m.tasks.for_each(m.agents[agent].tasks, [&](Slot task) { m.tasks[task].seen = false; });
  std::sort(ended.begin(), ended.end());
  ended.erase(std::unique(ended.begin(), ended.end()), ended.end());
  for (const FrameworkId framework : ended) {
    turn.out.send(m.agents[agent].session, ShutdownFramework{framework});
  }
}

}  // namespace

void complete_registration(State& m, Slot slot, const RegisterAgent& message, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  ++(agent.state == AgentState::Admitting ? m.stats.agents_registered
                                          : m.stats.agents_reregistered);
  disarm_agent(m, slot, turn);
  if (agent.state == AgentState::Awaited) add_completed_tasks(m, message.completed);
  enter(m, slot, AgentState::Registered);
  stop_awaiting(m, turn);
  const ReportedOperations reported = compare_operations(m, slot, message, turn);
  const bool deactivated = m.registry.agent(agent.id)->deactivated;
  if (agent.accounted && m.allocator->total(agent.id) != reported.total) {
    m.allocator->update_agent(agent.id, reported.total, turn.now);
  }
  if (!agent.accounted) {
    m.allocator->add_agent(agent.id, reported.total, turn.now, facts_of(*agent.info));
    apply_executor_limit(m, slot, turn.now);
    count_back(m, agent, turn);
    announce_agent(m, MasterNews::Kind::AgentAdded, slot);
    if (deactivated) m.allocator->deactivate_agent(agent.id);
  } else if (!deactivated) {
    m.allocator->activate_agent(agent.id, turn.now);
  }
  const bool awaited = !std::exchange(agent.accounted, true) && !agent.given_up;
  schedule_agent(m, slot);
  if (!agent.watched) {
    turn.out.watch(agent.node, m.options.agent_ping_interval, pings_until_silent(m.options));
  }
  agent.watched = true;
  turn.out.send(agent.session, AgentRegistered{agent.id, m.cluster});
  for (const Slot operation : reported.lost) say_operation(m, operation, turn);
  take_unreachable_tasks(m, agent.id);
  reconcile_tasks(m, slot, message, std::exchange(agent.given_up, false), turn);
  for (const Slot framework : end_allotments_on_agent(m, slot, turn.now)) {
    const FrameworkRecord& owner = m.frameworks[framework];
    if (owner.state != FrameworkState::Connected) continue;
    turn.out.send(owner.session, AgentFailure{agent.id});
  }
  if (m.preemption) inherit_preemptions(m, slot, message, awaited, turn.now);
  agent.restarted = false;
  drain_again(m, slot, turn);
}

}  // namespace meseta::master
