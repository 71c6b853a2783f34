#include <unistd.h>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/containerizers/container_network.hpp"
#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/containers/secrets/executor_secrets.hpp"
#include "backends/linux/containers/volumes/named/plugin_mounts.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "engine/agent/custom_executor.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr Duration kSweepInterval = minutes(1);

}  // namespace

Result<void> ContainerLauncher::add_agent(NodeId agent, std::string work,
                                          std::optional<Access> access) {
  const Result<int> lock = await_lock(lock_of(work));
  TRY(lock);
  TaskFolder::drop_copies(work);
  for (const TaskFolder& folder : TaskFolder::leftovers(work)) {
    containerizers_->of(folder).destroy_now(folder);
  }
  disconnect_orphans(work);
  const auto mounts =
      std::make_shared<PluginMounts>(reactor_, work, containerizers_->named_volumes(), observer_);
  mounts->recover();
  agents_.insert_or_assign(agent, Agent{std::move(work), std::move(access), *lock, {}, mounts});
  sweep(agent);
  return {};
}

// Removes the agent's orphaned containers. The sweep is repeated periodically, because the Docker
// engine can be down at any one attempt.
void ContainerLauncher::sweep(NodeId agent) {
  const auto host = agents_.find(agent);
  if (host == agents_.end() || !containerizers_->removes_orphans()) return;
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [containerizers = containerizers_, work = host->second.work] {
        containerizers->remove_orphans(work);
      },
      [] {});
  reactor_.after(kSweepInterval, [this, agent] { sweep(agent); });
}

void ContainerLauncher::remove_agent(NodeId agent) {
  std::vector<Task> tasks;
  for (auto task = tasks_.begin(); task != tasks_.end();) {
    const auto entry = task++;
    if (entry->first.agent != agent) continue;
    // Complete a launch that has begun, so that the next agent process finds the container.
    if (entry->second.ready.valid()) {
      if (auto ready = entry->second.ready.get();
          ready && entry->second.outlives_agent && ready->named.plugins.empty()) {
        start_container(entry->first, entry->second, *std::move(ready));
      }
    }
    tasks.push_back(std::move(tasks_.extract(entry).mapped()));
  }
  // First ask all containers that end with the agent to stop, and then wait for them one by one.
  for (const Task& task : tasks) {
    if (task.containerizer != nullptr && !task.outlives_agent) {
      task.containerizer->kill(task.container, {});
    }
  }
  for (const Task& task : tasks) {
    if (task.containerizer != nullptr) task.containerizer->forget(task.container);
  }
  for (const Task& task : tasks) {
    if (!task.outlives_agent && task.folder.exists()) {
      containerizers_->of(task.folder).destroy_now(task.folder);
    }
  }
  if (const auto left = agents_.extract(agent)) {
    PluginMounts::unmount_unused(left.mapped().work, containerizers_->named_volumes(), observer_);
    close(left.mapped().lock);
  }
}

void ContainerLauncher::recover(NodeId agent, FrameworkId framework, const Text& task) {
  const Key key{agent, framework, task};
  Agent& host = agents_.at(agent);
  const TaskFolder folder(host.work, framework, task);
  if (!folder.exists()) return report(key, {.how = ContainerEnd::How::NotFound});
  if (const std::string parent = executor_sandbox(folder.sandbox()); !parent.empty()) {
    host.parents.recover({framework, task}, parent,
                         MemberPaths::of(InitFolder(folder.path()).plan(), parent));
  }
  Task known{.folder = folder,
             .outlives_agent = true,
             .containerizer = &containerizers_->of(folder),
             .container = folder.container(),
             .parent = container_name(executor_sandbox(folder.sandbox()))};
  // Recover the executor's secrets even if this process has no secret store, because the earlier
  // process can have had one.
  if (!known.parent.empty() || task.view().starts_with(process_name(Text()).view())) {
    auto& secrets = known.parent.empty() ? known.secrets : host.parents.secrets({framework, task});
    if (!secrets) secrets = std::make_shared<ExecutorSecrets>(sandboxes_.secret_resolver, "");
    secrets->recover(folder);
    known.secrets = secrets;
  }
  const Task& recovered = tasks_.insert_or_assign(key, std::move(known)).first->second;
  recovered.containerizer->recover(folder, callbacks(key, recovered.container));
  watch(key, recovered);
  if (!recovered.parent.empty()) recover_order(key, recovered);
}

// Recovers the start order of a task in a task group, and kills the task if it waits for a task
// that does not exist. The earlier agent process can have exited between the failure of that task
// and the kill of its group.
void ContainerLauncher::recover_order(const Key& key, const Task& task) {
  agents_.at(key.agent).order.recover({key.framework, key.task}, task.folder.path());
  reactor_.after({}, [this, key, container = task.container] {
    if (find(key, container) == nullptr) return;
    const auto awaited = agents_.at(key.agent).order.awaited_by({key.framework, key.task});
    if (awaited && !tasks_.contains({key.agent, key.framework, *awaited}))
      kill(key.agent, key.framework, key.task, {});
  });
}

}  // namespace meseta
