#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/containers/launcher/describe_containers.hpp"
#include "backends/linux/containers/secrets/executor_secrets.hpp"
#include "engine/agent/custom_executor.hpp"

namespace meseta {

std::optional<api::ContainerFacts> ContainerLauncher::find_container(
    NodeId agent, const TaskId& task, const std::string& executor) const {
  auto found = tasks_.find({agent, task.framework, task.name});
  if (found == tasks_.end() && !executor.empty()) {
    found = tasks_.find({agent, task.framework, process_name(Text(executor))});
  }
  if (found == tasks_.end()) {
    const auto over = ended_facts_.find({agent, task.framework, task.name});
    return over == ended_facts_.end() ? std::nullopt : std::optional(over->second);
  }
  const Task& entry = found->second;
  api::ContainerFacts facts{.executor = entry.executor,
                            .container = entry.container,
                            .parent = entry.parent,
                            .health_failure = entry.health_failure,
                            .cause = entry.cause};
  for (const std::string& warning : entry.warnings) {
    facts.warning.append(facts.warning.empty() ? "" : "; ").append(warning);
  }
  if (entry.containerizer == nullptr) return facts;
  if (const auto status = entry.containerizer->known_status(entry.container)) {
    if (status->pid) facts.pid = static_cast<std::uint32_t>(*status->pid);
    facts.ip = status->ip;
    facts.networks = status->cni;
  }
  return facts;
}

std::optional<HostLauncher::StartedContainer> ContainerLauncher::find_started(
    NodeId agent, const TaskId& task) const {
  const auto found = tasks_.find({agent, task.framework, task.name});
  if (found == tasks_.end() || !found->second.started) return std::nullopt;
  const Task& entry = found->second;
  const auto status = entry.containerizer->known_status(entry.container);
  if (!status || !status->pid) return std::nullopt;
  auto store = sandboxes_.secret_resolver;
  if (store && entry.secrets) store = entry.secrets;
  return StartedContainer{*status->pid,        entry.containerizer->init_program(),
                          entry.folder.path(), entry.folder.sandbox(),
                          std::move(store),    entry.secrets ? entry.secrets->role() : ""};
}

std::string ContainerLauncher::container_of(NodeId agent, FrameworkId framework,
                                            const Text& executor) const {
  const auto found = tasks_.find({agent, framework, process_name(executor)});
  const bool runs = found != tasks_.end() && found->second.containerizer != nullptr;
  return runs ? found->second.container : "";
}

std::map<std::string, std::string> ContainerLauncher::networks(NodeId agent) const {
  std::map<std::string, std::string> all;
  for (const auto& [key, task] : tasks_) {
    if (key.agent != agent || task.containerizer == nullptr) continue;
    const auto status = task.containerizer->known_status(task.container);
    if (status && !status->network.empty()) all.emplace(task.container, status->network);
  }
  return all;
}

std::vector<std::pair<Containerizer*, std::string>> ContainerLauncher::containers_of(
    NodeId agent, const std::vector<TaskId>& tasks) const {
  std::vector<std::pair<Containerizer*, std::string>> containers(tasks.size());
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    const auto found = tasks_.find({agent, tasks[i].framework, tasks[i].name});
    if (found != tasks_.end())
      containers[i] = {found->second.containerizer, found->second.container};
  }
  return containers;
}

void ContainerLauncher::describe(NodeId agent, const std::vector<TaskId>& tasks,
                                 std::function<void(RunningContainers)> done) {
  describe_containers(reactor_, containers_of(agent, tasks), &Containerizer::usage,
                      std::move(done));
}

void ContainerLauncher::describe_cheaply(NodeId agent, const std::vector<TaskId>& tasks,
                                         std::function<void(RunningContainers)> done) {
  describe_containers(reactor_, containers_of(agent, tasks), &Containerizer::cheap_usage,
                      std::move(done));
}

}  // namespace meseta
