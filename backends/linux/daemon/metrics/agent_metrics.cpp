#include "backends/linux/daemon/metrics/agent_metrics.hpp"

#include <set>
#include <vector>

#include "engine/resources/bare.hpp"

namespace meseta {

namespace {

void write_executor_metrics(const Agent& agent, const std::vector<CompletedTask>& tasks,
                            MetricWriter& out) {
  std::uint64_t registering = 0;
  std::uint64_t running = 0;
  std::uint64_t terminating = 0;
  std::set<FrameworkId> frameworks;
  for (const CustomExecutor& executor : agent.custom_executors().all()) {
    frameworks.insert(executor.framework);
    if (executor.phase == CustomExecutor::Phase::Ending) {
      ++terminating;
    } else {
      ++(executor.phase == CustomExecutor::Phase::Running ? running : registering);
    }
  }
  for (const auto& [framework, task, state] : tasks) {
    frameworks.insert(framework);
    if (is_terminal(state) || (task->executor && task->executor->custom)) continue;
    if (state == TaskState::Killing) {
      ++terminating;
    } else {
      ++(state == TaskState::Running ? running : registering);
    }
  }
  constexpr Metric kExecutorsByState{"slave/executors_{state}", "agent_executors",
                                     "Custom executors and commands."};
  out.add(kExecutorsByState, {"registering"}, registering);
  out.add(kExecutorsByState, {"running"}, running);
  out.add(kExecutorsByState, {"terminating"}, terminating);
  out.add({"slave/frameworks_active", "agent_frameworks",
           "Frameworks with a task or an executor on this agent."},
          {}, frameworks.size());
}

CommonMetrics common_metrics_of(const Agent& agent, const std::vector<CompletedTask>& tasks,
                                Duration uptime) {
  // Strip the reservations from the total, because the agent tracks its free resources without
  // reservations.
  Resources used = bare(agent.total().non_shared());
  used.subtract_saturating(agent.free());
  if (!agent.total().shared().empty()) {
    for (const RunTask& run : agent.launched()) used += run.task->resources->shared();
    for (const CompletedTask& task : tasks) {
      if (!is_terminal(task.state)) used += task.task->resources->shared();
    }
  }
  CommonMetrics common{
      .key = "slave",
      .name = "agent",
      .uptime = uptime,
      .non_revocable = {agent.total().non_revocable().scalars(), used.non_revocable().scalars()},
      .revocable = {agent.total().revocable().scalars(), used.revocable().scalars()}};
  for (std::size_t i = 0; i < common.tasks.size(); ++i)
    common.tasks[i] = agent.ends(static_cast<TaskState>(i));
  // `tasks` also contains the tasks that have ended but whose last update is not acknowledged yet.
  for (const CompletedTask& task : tasks) ++common.tasks[static_cast<std::size_t>(task.state)];
  return common;
}

}  // namespace

void AgentMetrics::handled(const Handled& what, std::span<const Want> wants) {
  if (what.event.body.is<Boot>() && what.event.as<Boot>().role == Boot::Role::Agent) {
    agents_.insert(what.target, Counts());
  }
  if (Counts* const counts = agents_.find(what.target)) counts->count(what.event, wants);
  next_.handled(what, wants);
}

void AgentMetrics::Counts::count(const Event& event, std::span<const Want> wants) {
  if (event.body.is<TaskEnded>()) {
    const auto& end = event.as<TaskEnded>();
    ++executors_ended;
    if (end.reason == StatusReason::ContainerPreempted) ++executors_preempted;
    if (end.reason == StatusReason::ContainerLaunchFailed) ++launch_errors;
    if (end.state == TaskState::Gone && end.reason == StatusReason::None) ++recovery_errors;
  }
  if (event.body.is<MessageToExecutor>() || event.body.is<MessageToFramework>()) {
    framework_messages.add(sends_kind(wants, event.kind()));
  }
  for (const Want& want : wants) {
    if (want.body.is<Update>()) ++updates;
  }
}

void AgentMetrics::write(const Agent& agent, NodeId node, Duration uptime,
                         MetricWriter& out) const {
  out.add({"slave/registered", "agent_registered",
           "1 if the agent is registered with a master, else 0."},
          {}, agent.registered() ? 1U : 0U);
  const std::vector<CompletedTask> tasks = agent.running();
  common_metrics_of(agent, tasks, uptime).write(out);
  write_executor_metrics(agent, tasks, out);
  const Counts* const found = agents_.find(node);
  const Counts counts = found == nullptr ? Counts() : *found;
  out.add({"slave/executors_terminated", "agent_executors_ended_total",
           "Custom executors and commands that have ended."},
          {}, counts.executors_ended);
  out.add({"slave/executors_preempted", "agent_executors_preempted_total",
           "Custom executors and commands that were evicted."},
          {}, counts.executors_preempted);
  out.add({"slave/container_launch_errors", "agent_launch_errors_total",
           "Containers that could not be started."},
          {}, counts.launch_errors);
  out.add({"slave/recovery_errors", "agent_recovery_errors_total",
           "Checkpointed containers that were not found after a restart."},
          {}, counts.recovery_errors);
  out.add({"slave/valid_status_updates", "agent_status_updates_total",
           "Status updates sent to the master, including retries."},
          {}, counts.updates);
  constexpr Metric kFrameworkMessages{
      "slave/{outcome}_framework_messages", "agent_framework_messages_total",
      "Messages between frameworks and executors. Invalid ones are dropped."};
  out.add(kFrameworkMessages, {"valid"}, counts.framework_messages.valid);
  out.add(kFrameworkMessages, {"invalid"}, counts.framework_messages.invalid);
  // Monitoring tools for Mesos fail without this key. Meseta has nothing to count for it, so it is
  // always 0.
  out.add({.key = "slave/invalid_status_updates"}, {}, 0);
}

}  // namespace meseta
