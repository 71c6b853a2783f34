#include "engine/master/executors.hpp"

#include <optional>
#include <utility>

#include "engine/event/scheduler_events.hpp"
#include "engine/master/declared_services.hpp"

namespace meseta::master {

namespace {

// Returns the quantities that the executor consumes. Shared volumes do not count.
Quantities taken_by_executor(const ExecutorRecord& executor) {
  return executor.info->resources.non_shared().quantities();
}

// Returns the role of a reported executor, which is the role of its reported tasks, or else the
// framework's default role.
Text role_of_executor(const RegisterAgent& message, const RegisterAgent::Hosted& hosted,
                      const FrameworkRecord& owner) {
  for (const RegisterAgent::Running& running : message.tasks) {
    const TaskInfo& task = *running.task;
    if (running.framework != hosted.framework || !task.executor || task.role.empty()) continue;
    if (task.executor->name == hosted.executor->name) return task.role;
  }
  return owner.default_role();
}

// Adds an executor that was not launched from an offer, and marks its resources as used in the
// allocator.
void occupy(State& m, ExecutorRecord record, Time now) {
  const FrameworkRecord& framework = m.frameworks[record.framework];
  m.allocator->occupy(framework.id, framework.roles[record.role], m.agents[record.agent].id,
                      record.info->resources, now);
  add_executor(m, std::move(record), now);
}

// Returns true if one of the executor's tasks will be launched again. A task that the agent has
// reported (`seen`) is never launched again, even if it is still staging.
bool is_needed(const State& m, const ExecutorRecord& executor) {
  bool needed = false;
  m.tasks.for_each(m.agents[executor.agent].tasks, [&](Slot task) {
    const TaskRecord& record = m.tasks[task];
    if (record.seen) return;
    needed =
        needed || (record.framework == executor.framework && is_launched_again(m, record) &&
                   record.info->executor && record.info->executor->name == executor.info->name);
  });
  return needed;
}

// Removes an executor that has ended, and notifies its framework if the framework is connected.
void end_executor(State& m, Slot executor, std::optional<std::int32_t> status, const Turn& turn) {
  const ExecutorRecord& record = m.executors[executor];
  const FrameworkRecord& framework = m.frameworks[record.framework];
  if (framework.state == FrameworkState::Connected) {
    turn.out.send(framework.session,
                  ExecutorFailure{m.agents[record.agent].id, record.info->name, status});
  }
  remove_executor(m, executor, turn.now);
}

// Forwards a message to an executor of this framework, if its agent is registered.
template <class Call>
void forward_to_executor(State& m, Call call, Slot framework, const Turn& turn) {
  const Slot agent = m.agents.find(call.agent);
  if (agent == kNoSlot || m.agents[agent].state != AgentState::Registered) {
    ++m.stats.ignored;
    return;
  }
  call.framework = m.frameworks[framework].id;
  turn.out.send(m.agents[agent].session, std::move(call));
}

}  // namespace

Slot find_executor(const State& m, Slot agent, Slot framework, const Text& name) {
  for (Slot slot = m.agents[agent].executors.first; slot != kNoSlot;
       slot = m.executors[slot].of_agent.next) {
    const ExecutorRecord& record = m.executors[slot];
    if (record.framework == framework && record.info->name == name) return slot;
  }
  return kNoSlot;
}

void apply_executor_limit(State& m, Slot agent, Time now) {
  if (!m.options.executors_per_agent_max) return;
  std::uint32_t left = *m.options.executors_per_agent_max;
  for (Slot slot = m.agents[agent].executors.first; slot != kNoSlot && left > 0;
       slot = m.executors[slot].of_agent.next) {
    --left;
  }
  m.allocator->set_agent_full(m.agents[agent].id, left == 0, now);
}

void add_executor(State& m, ExecutorRecord record, Time now) {
  m.allocated += taken_by_executor(record);
  const Slot agent = record.agent;
  const Slot framework = record.framework;
  m.agents[agent].payload_bytes += record.info->payload.size();
  const Slot executor = m.executors.make(std::move(record));
  append<&ExecutorRecord::of_agent>(m.executors, m.agents[agent].executors, executor);
  append<&ExecutorRecord::of_framework>(m.executors, m.frameworks[framework].executors, executor);
  apply_executor_limit(m, agent, now);
}

void remove_executor(State& m, Slot executor, Time now) {
  const ExecutorRecord& record = m.executors[executor];
  const FrameworkRecord& framework = m.frameworks[record.framework];
  if (framework.is_namespace()) keep_resources_of(m, record);
  m.allocated -= taken_by_executor(record);
  m.agents[record.agent].payload_bytes -= record.info->payload.size();
  m.allocator->release(framework.id, framework.roles[record.role], m.agents[record.agent].id,
                       record.info->resources, now);
  unlink<&ExecutorRecord::of_agent>(m.executors, m.agents[record.agent].executors, executor);
  unlink<&ExecutorRecord::of_framework>(m.executors, m.frameworks[record.framework].executors,
                                        executor);
  apply_executor_limit(m, record.agent, now);
  m.executors.release(executor);
}

void remove_executors_of_agent(State& m, Slot agent, Time now) {
  for_each<&ExecutorRecord::of_agent>(m.executors, m.agents[agent].executors,
                                      [&](Slot executor) { remove_executor(m, executor, now); });
}

void remove_executors_of_framework(State& m, Slot framework, Time now) {
  for_each<&ExecutorRecord::of_framework>(
      m.executors, m.frameworks[framework].executors,
      [&](Slot executor) { remove_executor(m, executor, now); });
}

bool is_launched_again(const State& m, const TaskRecord& task) {
  if (task.state != TaskState::Staging || task.info->group || task.missing_at_reregister)
    return false;
  const AgentRecord& agent = m.agents[task.agent];
  if (agent.restarted && !m.frameworks[task.framework].info->checkpoint) return false;
  const Ref<ExecutorInfo>& executor = task.info->executor;
  return !executor || find_executor(m, task.agent, task.framework, executor->name) != kNoSlot ||
         m.allocator->free(agent.id).contains(executor->resources);
}

void start_again(State& m, Slot task, Time now) {
  const TaskRecord& record = m.tasks[task];
  const Ref<ExecutorInfo>& executor = record.info->executor;
  if (!executor) return;
  if (find_executor(m, record.agent, record.framework, executor->name) != kNoSlot) return;
  occupy(
      m,
      {.info = executor, .agent = record.agent, .framework = record.framework, .role = record.role},
      now);
}

void compare_executors(State& m, Slot agent, const RegisterAgent& message, const Turn& turn) {
  for (const RegisterAgent::Hosted& hosted : message.executors) {
    const Slot framework = m.frameworks.find(hosted.framework);
    if (framework == kNoSlot || !m.frameworks[framework].info) continue;
    const Slot known = find_executor(m, agent, framework, hosted.executor->name);
    if (known != kNoSlot) {
      m.executors[known].seen = true;
    } else {
      FrameworkRecord& owner = m.frameworks[framework];
      const std::uint16_t role = owner.place_of(role_of_executor(message, hosted, owner));
      occupy(m,
             {.info = hosted.executor,
              .agent = agent,
              .framework = framework,
              .role = role,
              .seen = true},
             turn.now);
    }
  }
  for_each<&ExecutorRecord::of_agent>(m.executors, m.agents[agent].executors, [&](Slot executor) {
    ExecutorRecord& record = m.executors[executor];
    const bool seen = std::exchange(record.seen, false);
    if (!seen && !is_needed(m, record)) end_executor(m, executor, std::nullopt, turn);
  });
}

void on(State& m, const ExitedExecutor& message, Slot agent, const Turn& turn) {
  // Ignore the message if the agent is not registered. Its RegisterAgent message lists its
  // executors.
  const bool is_registered = m.agents[agent].state == AgentState::Registered;
  const Slot framework = is_registered ? m.frameworks.find(message.framework) : kNoSlot;
  const Slot executor =
      framework == kNoSlot ? kNoSlot : find_executor(m, agent, framework, message.executor);
  if (executor == kNoSlot) {
    ++m.stats.ignored;
    return;
  }
  end_executor(m, executor, message.status, turn);
}

void on(State& m, const ShutdownExecutor& call, Slot framework, const Turn& turn) {
  forward_to_executor(m, call, framework, turn);
}

void on(State& m, const MessageToExecutor& call, Slot framework, const Turn& turn) {
  forward_to_executor(m, call, framework, turn);
}

void on(State& m, const MessageToFramework& message, Slot agent, const Turn& turn) {
  const Slot framework = m.frameworks.find(message.framework);
  if (framework == kNoSlot || m.frameworks[framework].state != FrameworkState::Connected ||
      message.agent != m.agents[agent].id) {
    ++m.stats.ignored;
    return;
  }
  turn.out.send(m.frameworks[framework].session, message);
}

}  // namespace meseta::master
