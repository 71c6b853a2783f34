#include <algorithm>

#include "api/command.hpp"
#include "api/container_labels.hpp"
#include "api/framework_file.hpp"
#include "api/group_labels.hpp"
#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/hooks/task_hooks.hpp"
#include "backends/linux/containers/launcher/check_output.hpp"
#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/containers/launcher/task_variables.hpp"
#include "backends/linux/containers/secrets/executor_secrets.hpp"
#include "backends/linux/containers/volumes/named/plugin_mounts.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

SandboxOptions with_cache(SandboxOptions options, const std::string& work) {
  DownloadCaches kept = ContainerLauncher::kept_files(options, work);
  options.fetch_cache = std::move(kept.fetched);
  options.image_store = std::move(kept.layers);
  return options;
}

// Sets MESOS_DOMAIN_SOCKET to the agent's executor socket, unless the container cannot see that
// path because it has an image, is confined, or has a volume that covers the path. Without the
// variable, an executor uses the agent's TCP port.
void add_socket_variable(ContainerLaunch& launch) {
  const std::string& path = launch.sandboxes.executor_socket;
  const api::Container& wants = launch.container.spec;
  const auto covers_it = [&](const api::Container::Volume& volume) {
    return volume.target.starts_with('/') && path_contains(volume.target, path);
  };
  if (path.empty() || !wants.image.empty() || wants.confined) return;
  if (std::ranges::any_of(wants.volumes, covers_it)) return;
  launch.variables.push_back("MESOS_DOMAIN_SOCKET=" + path);
}

}  // namespace

void ContainerLauncher::launch(NodeId agent, const RunTask& run) {
  const Key key{agent, run.framework, run.task->name};
  auto launch = describe_launch(agent, run);
  if (!launch) {
    return report(key, {.how = ContainerEnd::How::Unlaunchable, .message = launch.error().message});
  }
  if (launch->launch.command.is_secret) secret_words_[key] = launch->launch.command.entrypoint_args;
  ContainerConfig& container = launch->launch.container;
  container.id = new_secret();
  ParentSandboxes& parents = agents_.at(agent).parents;
  container.parent = parents.add_task(run, launch->place);
  if (const auto joined = join_group(agent, run, launch->launch); !joined) {
    return report(key, {.how = ContainerEnd::How::Unlaunchable, .message = joined.error().message});
  }
  if (run.task->executor) {
    Result<void> claimed;
    if (!container.parent.empty()) {
      claimed = parents.claim({key.framework, key.task}, MemberPaths::of(container));
    }
    if (claimed) claimed = join_executor(key, *launch);
    if (!claimed) {
      return report(key,
                    {.how = ContainerEnd::How::Unlaunchable, .message = claimed.error().message});
    }
  }
  const std::uint64_t number = ++launches_;
  Task task{.folder = launch->launch.folder,
            .outlives_agent = run.checkpoint,
            .launch = number,
            .container = container.id,
            .parent = container_name(container.parent),
            .executor = launch->place.executor,
            .may_have_volumes = !container.persistent.empty(),
            .secrets = launch->secrets};
  const api::Container& wants = container.spec;
  launch->is_instance = (wants.mem_max || wants.cpus_max || wants.processes_max != 0) &&
                        is_service_instance(*run.task);
  // Predict the warnings now, because TASK_STARTING is sent before the container is prepared.
  if (const Containerizer* const likely = containerizers_->predict(container, launch->fields)) {
    task.warnings = launch->warnings(*likely, container);
  }
  tasks_.insert_or_assign(key, std::move(task));
  if (make_room_ && DiskCapacity::of(launch->place.work).full()) {
    return make_room_([this, key, number, later = *std::move(launch)]() mutable {
      prepare(key, number, std::move(later));
    });
  }
  prepare(key, number, *std::move(launch));
}

Result<TaskLaunch> ContainerLauncher::describe_launch(NodeId agent, const RunTask& run) const {
  const Agent& host = agents_.at(agent);
  auto command = api::command_of(*run.task);
  if (!command) return refuse("task has no command to run");
  if (!run.task->command && !host.access) {
    return refuse("this agent cannot run custom executors");
  }
  if (hook_) decorate_environment(*hook_, run, command->environment);
  const SandboxLocation place = sandbox_location(host.work, run);
  ContainerLaunch launch{.container = config_of(*run.task, containerizers_->default_container()),
                         .folder = TaskFolder(host.work, run.framework, run.task->name),
                         .command = *std::move(command),
                         .variables = task_variables(place, *run.task, host.access),
                         .sandboxes = with_cache(sandboxes_, host.work)};
  launch.container.work = host.work;
  launch.container.variables = launch.command.environment;
  if (run.framework.valid()) {
    add_socket_variable(launch);
    add_operator_variables(launch);
  }
  drivers_.add_to(launch);
  if (run.checkpoint) {
    launch.survival = {.agent_lock = lock_of(host.work), .timeout = recovery_timeout_};
  }
  std::optional<ExecutorTokens> tokens;
  if (!run.task->command) {
    tokens = host.access->tokens;
    add_executor_variables(run, recovery_timeout_, launch.variables);
  }
  return TaskLaunch{.place = place,
                    .task = run.task->name.str(),
                    .user = run.task->user.str(),
                    .framework = run.owner ? api::write_framework(*run.owner) : "",
                    .containerizers = containerizers_,
                    .launch = std::move(launch),
                    .tokens = std::move(tokens),
                    .fields = api::fields::UnmetFields(*run.task)};
}

Result<void> ContainerLauncher::join_group(NodeId agent, const RunTask& run,
                                           ContainerLaunch& launch) {
  ContainerConfig& container = launch.container;
  std::erase_if(launch.command.files, [](const auto& file) {
    return std::ranges::count(api::kKnownContainerUris, file.uri) > 0;
  });
  const auto terms = GroupOptions::of(*run.task, container);
  TRY(terms);
  if (container.parent.empty() || !run.task->group) return {};
  if (terms->shares_sandbox) container.shared_sandbox = container.parent + "/" + kSharedSandbox;
  container.restarts = terms->restarts;
  std::erase_if(launch.command.files, [](const auto& file) {
    return file.uri == api::kGroupLabelsUri || file.uri == api::kRestartLabelUri;
  });
  return agents_.at(agent).order.add_task(run, *terms);
}

Result<void> ContainerLauncher::join_executor(const Key& key, TaskLaunch& launch) {
  const ContainerConfig& container = launch.launch.container;
  auto& store = launch.launch.sandboxes.secret_resolver;
  auto& secrets = container.parent.empty()
                      ? launch.secrets
                      : agents_.at(key.agent).parents.secrets({key.framework, key.task});
  if (store) {
    if (!secrets) secrets = std::make_shared<ExecutorSecrets>(store, container.role);
    store = secrets;
  }
  launch.secrets = secrets;
  return secrets ? secrets->admit(container.role) : Result<void>();
}

void ContainerLauncher::prepare(const Key& key, std::uint64_t number, TaskLaunch launch) {
  const auto task = tasks_.find(key);
  if (task == tasks_.end() || task->second.launch != number) return;
  const auto steps = std::make_shared<ContainerSteps>();
  const auto work = std::make_shared<std::packaged_task<Result<TaskLaunch::Ready>()>>(
      [launch = std::move(launch), steps] { return launch.prepare(*steps); });
  task->second.ready = work->get_future();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General, [work] { (*work)(); },
      [this, key, number, steps] { on_prepared(key, number, *steps); });
}

void ContainerLauncher::on_prepared(const Key& key, std::uint64_t launch,
                                    const ContainerSteps& steps) {
  const auto task = tasks_.find(key);
  if (task == tasks_.end() || task->second.launch != launch) return;
  auto ready = task->second.ready.get();
  report_steps(key, steps.container, steps);
  if (ready) return start_container(key, task->second, *std::move(ready));
  tasks_.erase(task);
  report(key, {.how = ContainerEnd::How::Unlaunchable, .message = ready.error().message});
}

void ContainerLauncher::start_container(const Key& key, Task& task, TaskLaunch::Ready ready) {
  if (!ready.named.plugins.empty()) {
    if (task.kill_grace) return end_unlaunched(key, task, killed_early());
    return mount_volumes(key, std::move(ready));
  }
  if (!task.parent.empty() && ready.containerizer->name() != "docker") {
    const auto held =
        agents_.at(key.agent).order.hold({key.framework, key.task}, task.folder.path());
    // Report the failure later, because this function can also be called from remove_agent().
    if (!held) {
      return reactor_.after(
          {}, [this, key, container = task.container, why = held.error().message] {
            if (Task* const entry = find(key, container))
              end_unlaunched(key, *entry, {.how = ContainerEnd::How::Unlaunchable, .message = why});
          });
    }
  }
  task.containerizer = ready.containerizer;
  task.warnings = std::move(ready.warnings);
  for (const std::string& warning : task.warnings) {
    report_steps(key, task.container, {.container = {}, .list = {{"fields", {}, warning}}});
  }
  task.containerizer->launch(std::move(ready.launch), std::move(ready.plan),
                             callbacks(key, task.container));
  watch(key, task);
  if (task.kill_grace) task.containerizer->kill(task.container, *task.kill_grace);
}

void ContainerLauncher::mount_volumes(const Key& key, TaskLaunch::Ready ready) {
  const auto waiting = std::make_shared<TaskLaunch::Ready>(std::move(ready));
  const auto mounted = [this, key, waiting](const Result<PluginMounts::Folders>& folders) {
    Task* const task = find(key, waiting->launch.container.id);
    if (task == nullptr) return;
    if (!folders) {
      return end_unlaunched(
          key, *task, {.how = ContainerEnd::How::Unlaunchable, .message = folders.error().message});
    }
    auto& plan = std::any_cast<ContainerPlan&>(waiting->plan);
    std::exchange(waiting->named, {})
        .plan_mounted(*folders, containerizers_->named_volumes(), plan);
    start_container(key, *task, std::move(*waiting));
  };
  agents_.at(key.agent).mounts->mount({key.framework, key.task}, waiting->launch.container.id,
                                      waiting->named.plugins, mounted);
}

}  // namespace meseta
