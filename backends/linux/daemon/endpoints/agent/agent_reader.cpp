#include "backends/linux/daemon/endpoints/agent/agent_reader.hpp"

#include "backends/linux/daemon/pages/container_page.hpp"

namespace meseta {

namespace {

api::ContainerEntry container_entry(api::ContainerPath path, const RunTask& run) {
  if (!run.framework.valid()) return {.path = std::move(path)};
  const SandboxLocation place = sandbox_location("", run);
  return {.path = std::move(path),
          .framework = place.framework,
          .executor = place.executor,
          .executor_name = api::executor_title(*run.task).name};
}

}  // namespace

Resources AgentReader::visible(const Resources& resources) const {
  return resources.filter([&](const Resource& one) {
    return !one.reserved() || can_see(Action::ViewRoles, Text(one.role()));
  });
}

std::optional<Text> AgentReader::add_executor(FrameworkId framework, const Ref<TaskInfo>& task,
                                              bool completed, api::AgentContents& to) const {
  Ref<FrameworkInfo> owner = agent_.owners().find(framework);
  // If the agent has already forgotten the framework, use the task's user for the ACL check.
  if (!owner) owner = make_ref(FrameworkInfo{.user = task->user});
  if (!can_see(Action::ViewFrameworks, owner->user)) return std::nullopt;
  auto& entry = to.frameworks[framework];
  entry = {known_as(framework, owner), owner, entry.completed && completed};
  const Ref<ExecutorInfo>& executor = task->executor;
  const Text& executor_user = executor && !executor->user.empty() ? executor->user : owner->user;
  const Text& user = task->user.empty() ? executor_user : task->user;
  if (can_see(Action::ViewExecutors, executor ? executor_user : user)) {
    to.executors.insert({{framework, executor ? executor->name : task->name}, {task, completed}});
  }
  return user;
}

api::AgentContents AgentReader::contents(NodeId node, const DaemonInfo& info) const {
  api::AgentContents all{.id = agent_.id(),
                         .info = agent_.info(),
                         .resources = visible(agent_.info()->resources),
                         .drain = agent_.drain()};
  // Add the running executors first, because only the first entry for an executor is kept.
  for (const RunTask& run : agent_.launched()) add_executor(run.framework, run.task, false, all);
  for (const bool completed : {false, true}) {
    for (const CompletedTask& task : completed ? agent_.completed() : agent_.running()) {
      const auto user = add_executor(task.framework, task.task, completed, all);
      if (!user || !can_see(Action::ViewTasks, *user)) continue;
      auto changes = info.task_changes(node, {task.framework, task.task->name});
      // The recorded state changes may belong to a later task with the same name. Drop them if they
      // do not end in this completed task's state.
      if (completed && !changes.empty() && changes.back().state != task.state) changes = {};
      all.tasks.push_back({task, *user, completed, changes});
    }
  }
  for (const OperationStatus& status : agent_.operations()) {
    if (visible(status.converted) == status.converted) all.operations.push_back(status);
  }
  return all;
}

AgentReader::Listing AgentReader::containers(const api::AgentCall& call, NodeId node,
                                             const HostLauncher& launcher,
                                             const NamedContainers& named) const {
  const auto shows = [&](const RunTask& run) {
    if (run.framework.valid()) return can_see(Action::ViewContainers, run.task->user);
    return call.show_standalone && can_see(Action::ViewStandaloneContainers, run.task->user);
  };
  Listing all;
  for (const RunTask& run : agent_.launched()) {
    const auto facts = launcher.find_container(node, {run.framework, run.task->name}, {});
    if (!facts || !shows(run)) continue;
    all.runs.push_back(run);
    all.entries.push_back(container_entry(container_path_of(*facts), run));
  }
  std::vector<api::ContainerEntry> nested;
  for (const auto& one : named.running()) {
    if (one->agent != node || one->init == 0 || !shows(one->run)) continue;
    if (one->kind == NamedContainer::Kind::Standalone) {
      all.runs.push_back(one->run);
      all.entries.push_back(container_entry(one->path, one->run));
    } else if (call.show_nested) {
      nested.emplace_back(container_entry(one->path, one->run)).pid = one->init;
    }
  }
  all.entries.insert(all.entries.end(), nested.begin(), nested.end());
  return all;
}

std::vector<api::ContainerEntry> AgentReader::Listing::with_usage(
    const HostLauncher::RunningContainers& measured, Time now) const {
  std::vector<api::ContainerEntry> all = entries;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const auto& container = measured[i];
    if (!container) continue;
    all[i].pid = container->status.pid.value_or(0);
    all[i].ip = container->status.ip;
    JsonWriter json(all[i].statistics);
    write_usage(with_limits(container->usage, *runs[i].task), now, json);
  }
  std::erase_if(all, [](const api::ContainerEntry& entry) { return entry.pid == 0; });
  return all;
}

}  // namespace meseta
