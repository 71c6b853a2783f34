#include "backends/linux/launcher/container_launcher.hpp"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <string_view>

#include "api/command.hpp"
#include "api/framework_file.hpp"
#include "api/group_labels.hpp"
#include "api/task_limits.hpp"
#include "backends/linux/containerizers/container_network.hpp"
#include "backends/linux/devices/gpus.hpp"
#include "backends/linux/hooks/task_hooks.hpp"
#include "backends/linux/launcher/describe_containers.hpp"
#include "backends/linux/launcher/executor_volumes.hpp"
#include "backends/linux/launcher/task_report.hpp"
#include "backends/linux/launcher/task_variables.hpp"
#include "backends/linux/os/disk_room.hpp"
#include "backends/linux/os/fault_point.hpp"
#include "backends/linux/os/file_lock.hpp"
#include "backends/linux/os/secret.hpp"
#include "backends/linux/secrets/container_secrets.hpp"
#include "backends/linux/secrets/executor_secrets.hpp"
#include "backends/linux/volumes/named/plugin_mounts.hpp"
#include "engine/agent/custom_executor.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr Duration kSweepInterval = minutes(1);

ContainerEnd killed_early() {
  return {.how = ContainerEnd::How::Signaled, .code = SIGKILL, .killed = true};
}

std::string lock_of(const std::string& work) { return work + "/lock"; }

SandboxOptions with_cache(SandboxOptions options, const std::string& work) {
  KeptFiles kept = ContainerLauncher::kept_files(options, work);
  options.fetch_cache = std::move(kept.fetched);
  options.image_store = std::move(kept.layers);
  return options;
}

}  // namespace

Result<void> ContainerLauncher::join(NodeId agent, std::string work, std::optional<Access> access) {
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

// Repeated, because the Docker engine can be down.
void ContainerLauncher::sweep(NodeId agent) {
  const auto host = agents_.find(agent);
  if (host == agents_.end() || !containerizers_->sweeps()) return;
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [containerizers = containerizers_, work = host->second.work] { containerizers->sweep(work); },
      [] {});
  reactor_.after(kSweepInterval, [this, agent] { sweep(agent); });
}

void ContainerLauncher::leave(NodeId agent) {
  std::vector<Task> tasks;
  for (auto task = tasks_.begin(); task != tasks_.end();) {
    const auto its = task++;
    if (its->first.agent != agent) continue;
    // A launch that has begun is completed, so that the next process finds the container.
    if (its->second.ready.valid()) {
      if (auto ready = its->second.ready.get();
          ready && its->second.outlives && ready->named.plugins.empty()) {
        begin(its->first, its->second, *std::move(ready));
      }
    }
    tasks.push_back(std::move(tasks_.extract(its).mapped()));
  }
  // All of them are asked to end at once, and then awaited one by one.
  for (const Task& task : tasks) {
    if (task.containerizer != nullptr && !task.outlives) {
      task.containerizer->kill(task.container, {});
    }
  }
  for (const Task& task : tasks) {
    if (task.containerizer != nullptr) task.containerizer->forget(task.container);
  }
  for (const Task& task : tasks) {
    if (!task.outlives && task.folder.exists()) {
      containerizers_->of(task.folder).destroy_now(task.folder);
    }
  }
  if (const auto left = agents_.extract(agent)) {
    PluginMounts::unmount_unused(left.mapped().work, containerizers_->named_volumes(), observer_);
    close(left.mapped().lock);
  }
}

void ContainerLauncher::launch(NodeId agent, const RunTask& run) {
  const Key key{agent, run.framework, run.task->name};
  auto launch = describe_launch(agent, run);
  if (!launch) {
    return report(key, {.how = ContainerEnd::How::Unlaunchable, .message = launch.error().message});
  }
  ContainerConfig& container = launch->launch.container;
  container.id = new_secret();
  ParentSandboxes& parents = agents_.at(agent).parents;
  container.parent = parents.enter(run, launch->place);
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
            .outlives = run.checkpoint,
            .launch = number,
            .container = container.id,
            .parent = container_name(container.parent),
            .executor = launch->place.executor,
            .may_have_volumes = !container.persistent.empty(),
            .secrets = launch->secrets};
  // TASK_STARTING is sent before the container is prepared.
  if (const Containerizer* const likely = containerizers_->foresee(container, launch->fields)) {
    task.warnings = containerizers_->warnings(*likely, container, launch->fields);
  }
  tasks_.insert_or_assign(key, std::move(task));
  if (make_room_ && DiskRoom::of(launch->place.work).full()) {
    return make_room_([this, key, number, later = *std::move(launch)]() mutable {
      prepare(key, number, std::move(later));
    });
  }
  prepare(key, number, *std::move(launch));
}

Result<void> ContainerLauncher::join_group(NodeId agent, const RunTask& run,
                                           ContainerLaunch& launch) {
  ContainerConfig& container = launch.container;
  const auto terms = GroupTerms::of(*run.task, container);
  TRY(terms);
  if (container.parent.empty() || !run.task->group) return {};
  if (terms->shares_sandbox) container.shared_sandbox = container.parent + "/" + kSharedSandbox;
  std::erase_if(launch.command.files,
                [](const auto& file) { return file.uri == api::kGroupLabelsUri; });
  return agents_.at(agent).order.enter(run, *terms);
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
      [this, key, number, steps] { prepared(key, number, *steps); });
}

Result<TaskLaunch> ContainerLauncher::describe_launch(NodeId agent, const RunTask& run) const {
  const Agent& host = agents_.at(agent);
  auto command = api::command_of(*run.task);
  if (!command) return refuse("task has no command to run");
  if (!run.task->command && !host.access) {
    return refuse("this agent cannot run executors of frameworks");
  }
  if (hook_) decorate_environment(*hook_, run, command->environment);
  const SandboxPlace place = sandbox_place(host.work, run);
  ContainerLaunch launch{.container = config_of(*run.task, containerizers_->default_container()),
                         .folder = TaskFolder(host.work, run.framework, run.task->name),
                         .command = *std::move(command),
                         .variables = task_variables(place, *run.task, host.access),
                         .sandboxes = with_cache(sandboxes_, host.work)};
  launch.container.work = host.work;
  launch.container.variables = launch.command.environment;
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

void ContainerLauncher::prepared(const Key& key, std::uint64_t launch,
                                 const ContainerSteps& steps) {
  const auto task = tasks_.find(key);
  if (task == tasks_.end() || task->second.launch != launch) return;
  auto ready = task->second.ready.get();
  report_steps(key, steps.container, steps);
  if (ready) return begin(key, task->second, *std::move(ready));
  tasks_.erase(task);
  report(key, {.how = ContainerEnd::How::Unlaunchable, .message = ready.error().message});
}

void ContainerLauncher::begin(const Key& key, Task& task, TaskLaunch::Ready ready) {
  if (!ready.named.plugins.empty()) {
    if (task.killed) return end_unlaunched(key, task, killed_early());
    return mount_volumes(key, std::move(ready));
  }
  if (!task.parent.empty() && ready.containerizer->name() != "docker") {
    const auto held =
        agents_.at(key.agent).order.hold({key.framework, key.task}, task.folder.path());
    if (!held) {  // Later, as the agent may be leaving.
      return reactor_.after(
          {}, [this, key, container = task.container, why = held.error().message] {
            if (Task* const its = find(key, container))
              end_unlaunched(key, *its, {.how = ContainerEnd::How::Unlaunchable, .message = why});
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
  if (task.killed) task.containerizer->kill(task.container, *task.killed);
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
    begin(key, *task, std::move(*waiting));
  };
  agents_.at(key.agent).mounts->mount({key.framework, key.task}, waiting->launch.container.id,
                                      waiting->named.plugins, mounted);
}

void ContainerLauncher::end_unlaunched(const Key& key, Task& task, ContainerEnd end) {
  task.containerizer = &containerizers_->of(task.folder);
  ended(key, std::string(task.container), std::move(end));
}

Containerizer::Callbacks ContainerLauncher::callbacks(const Key& key,
                                                      const std::string& container) {
  return {.progress = [this, key, container](
                          const ContainerSteps& steps) { report_steps(key, container, steps); },
          .started = [this, key, container] { started(key, container); }};
}

void ContainerLauncher::watch(const Key& key, const Task& task) {
  task.containerizer->wait(task.container,
                           [this, key, container = task.container](const ContainerEnd& end) {
                             ended(key, container, end);
                           });
}

ContainerLauncher::Task* ContainerLauncher::find(const Key& key, const std::string& container) {
  const auto task = tasks_.find(key);
  return task != tasks_.end() && task->second.container == container ? &task->second : nullptr;
}

void ContainerLauncher::started(const Key& key, const std::string& container) {
  Task* const task = find(key, container);
  if (task == nullptr) return;
  task->started = true;
  agents_.at(key.agent).order.reach({key.framework, key.task}, TaskOrder::Stage::Started);
  task->since = reactor_.clock().now();
  if (listener_.started && listener_.started(key.agent, {key.framework, key.task})) return;
  reactor_.loop().post(key.agent, TaskStarted{key.framework, key.task}, task->since);
  reactor_.turn();
  fault_point("start: told");
}

void ContainerLauncher::report_steps(const Key& key, const std::string& container,
                                     const ContainerSteps& steps) const {
  if (!observer_ || !agents_.contains(key.agent)) return;
  for (const ContainerStep& step : steps.list) {
    observer_({{key.framework, key.task}, container, step});
  }
}

void ContainerLauncher::ended(const Key& key, const std::string& container, ContainerEnd end) {
  const Task* const known = find(key, container);
  if (known == nullptr) return;
  if (known->outlives && !known->warnings.empty()) {
    if (auto facts = find_container(key.agent, {key.framework, key.task}, {}))
      warned_[key] = *std::move(facts);
  }
  Task task = std::move(tasks_.extract(key).mapped());
  if (task.eviction && end.killed) end.limitation = task.eviction;
  if (task.unhealthy && end.killed) end.message = task.health_failure;
  if (task.started) {
    const Duration ran = reactor_.clock().now() - task.since;
    report_steps(key, container, {.container = {}, .list = {{"wait", ran, end_failure(end)}}});
  }
  report_steps(key, container, end.steps);
  PluginMounts& mounts = *agents_.at(key.agent).mounts;
  if (!mounts.has(container)) return remove_and_report(key, task, end);
  // The framework may attach the volume to another machine as soon as it knows of the end.
  mounts.release(container, [this, key, end, its = std::make_shared<Task>(std::move(task))] {
    remove_and_report(key, *its, end);
  });
}

void ContainerLauncher::remove_and_report(const Key& key, const Task& task,
                                          const ContainerEnd& end) {
  const std::string& container = task.container;
  if (task.outlives) return report(key, end);
  task.containerizer->destroy(task.folder, [=, this](const ContainerSteps& steps) {
    report_steps(key, container, steps);
    if (agents_.contains(key.agent)) report(key, end);
  });
}

void ContainerLauncher::report(const Key& key, const ContainerEnd& end) {
  agents_.at(key.agent).parents.ended({key.framework, key.task});
  TaskEnded told = task_report(key.framework, key.task, end);
  TaskOrder& order = agents_.at(key.agent).order;
  order.forget({key.framework, key.task});
  if (told.state == TaskState::Finished)
    order.reach({key.framework, key.task}, TaskOrder::Stage::Finished);
  if (listener_.ended && listener_.ended(key.agent, told)) return;
  reactor_.loop().post(key.agent, std::move(told), reactor_.clock().now());
  reactor_.turn();
}

void ContainerLauncher::check(NodeId agent, const RunTask& run, CheckPurpose purpose) {
  const Key key{agent, run.framework, run.task->name};
  const auto task = tasks_.find(key);
  if (task == tasks_.end() || task->second.containerizer == nullptr) return;
  const std::string& container = task->second.container;
  auto check = api::check_of(*run.task, purpose);
  const auto answer = [this, key, container, purpose,
                       info = run.task](std::optional<std::int32_t> value) {
    Task* const its = find(key, container);
    if (its == nullptr) return;
    if (purpose == CheckPurpose::Health && !its->killed) {
      its->unhealthy = !CheckResult{info->supervision->health.kind, value}.healthy();
      if (its->unhealthy) its->health_failure = health_failure(*info, value);
    }
    reactor_.loop().post(key.agent, TaskChecked{key.framework, key.task, purpose, value},
                         reactor_.clock().now());
    reactor_.turn();
  };
  if (!check) return answer(std::nullopt);
  if (!check->command.secrets.empty()) {
    add_check_secrets(task->second.folder.path(), purpose, check->command.environment);
  }
  task->second.containerizer->check(container, *check,
                                    run.task->supervision->check(purpose).timeout, answer);
}

void ContainerLauncher::kill(NodeId agent, FrameworkId framework, const Text& task,
                             Duration grace) {
  const auto found = tasks_.find({agent, framework, task});
  if (found == tasks_.end()) return;
  Task& its = found->second;
  its.killed = std::min(its.killed.value_or(grace), grace);
  if (its.containerizer != nullptr) return its.containerizer->kill(its.container, grace);
  if (agents_.at(agent).mounts->has(its.container))
    end_unlaunched({agent, framework, task}, its, killed_early());
}

bool ContainerLauncher::evict(NodeId agent, const TaskId& task, const std::string& container,
                              const std::string& why) {
  Task* const its = find({agent, task.framework, task.name}, container);
  if (its == nullptr || its->containerizer == nullptr || its->eviction) return false;
  constexpr std::size_t kWhyBytesMax = 1024;
  its->eviction = {StatusReason::ContainerPreempted, "Evicted: " + why.substr(0, kWhyBytesMax)};
  its->containerizer->kill(container, {});
  return true;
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
             .outlives = true,
             .containerizer = &containerizers_->of(folder),
             .container = folder.container(),
             .parent = container_name(executor_sandbox(folder.sandbox()))};
  // Also without a store: the earlier process can have had one.
  if (!known.parent.empty() || task.view().starts_with(process_name(Text()).view())) {
    auto& secrets = known.parent.empty() ? known.secrets : host.parents.secrets({framework, task});
    if (!secrets) secrets = std::make_shared<ExecutorSecrets>(sandboxes_.secret_resolver, "");
    secrets->recover(folder);
    known.secrets = secrets;
  }
  const Task& its = tasks_.insert_or_assign(key, std::move(known)).first->second;
  its.containerizer->recover(folder, callbacks(key, its.container));
  watch(key, its);
  if (!its.parent.empty()) recover_order(key, its);
}

// The earlier process can have ended between the failure of a task and the kill of its group.
void ContainerLauncher::recover_order(const Key& key, const Task& task) {
  agents_.at(key.agent).order.recover({key.framework, key.task}, task.folder.path());
  reactor_.after({}, [this, key, container = task.container] {
    if (find(key, container) == nullptr) return;
    const auto awaited = agents_.at(key.agent).order.awaited_by({key.framework, key.task});
    if (awaited && !tasks_.contains({key.agent, key.framework, *awaited}))
      kill(key.agent, key.framework, key.task, {});
  });
}

void ContainerLauncher::reap(NodeId agent, FrameworkId framework, const Text& task) {
  const Key key{agent, framework, task};
  Agent& host = agents_.at(agent);
  warned_.erase(key);
  host.parents.reaped({framework, task});
  const TaskFolder folder(host.work, framework, task);
  if (!folder.exists()) return;
  const TaskFolder away = folder.put_away();
  containerizers_->of(away).destroy(
      away, [this, key, container = away.container()](const ContainerSteps& steps) {
        report_steps(key, container, steps);
      });
}

void ContainerLauncher::resize(NodeId agent, FrameworkId framework, const Text& task,
                               const Resources& resources) {
  const auto found = tasks_.find({agent, framework, task});
  if (found == tasks_.end() || found->second.containerizer == nullptr) return;
  ContainerConfig config = config_of(resources);
  if (const auto& access = agents_.at(agent).access; access && access->tasks_of) {
    api::sum_limits(access->tasks_of(framework, task), resources, config.wants);
  }
  found->second.had_cpus_max |= config.wants.cpus_max.has_value();
  config.had_cpus_max = found->second.had_cpus_max;
  found->second.containerizer->update(found->second.container, config);
  Task& its = found->second;
  if (!its.may_have_volumes) return;
  if (const auto kept = ExecutorVolumes(its.folder).keep_only(config.persistent); !kept) {
    its.eviction = {StatusReason::ContainerUpdateFailed, kept.error().message};
    its.containerizer->kill(its.container, {});
  }
}

Result<void> ContainerLauncher::admit(NodeId agent, FrameworkId framework, const TaskInfo& task) {
  const auto found = tasks_.find({agent, framework, process_name(task.executor->name)});
  if (found != tasks_.end() && found->second.secrets) {
    TRY(found->second.secrets->admit(task.role.str()));
  }
  if (task.resources->simple() && task.resources->cards().empty()) return {};
  const std::vector<std::uint32_t> cards = config_of(*task.resources).cards;
  const bool has_volumes = !task.resources->persistent_volumes().empty();
  if (cards.empty() && !has_volumes) return {};
  if (found == tasks_.end() || found->second.eviction) return refuse("the executor has ended");
  if (!cards.empty()) TRY(check_cards(InitFolder(found->second.folder.path()).plan(), cards));
  if (!has_volumes) return {};
  found->second.may_have_volumes = true;
  return ExecutorVolumes(found->second.folder).add_those_of(task);
}

std::optional<api::ContainerFacts> ContainerLauncher::find_container(
    NodeId agent, const TaskId& task, const std::string& executor) const {
  auto found = tasks_.find({agent, task.framework, task.name});
  if (found == tasks_.end() && !executor.empty()) {
    found = tasks_.find({agent, task.framework, process_name(Text(executor))});
  }
  if (found == tasks_.end()) {
    const auto over = warned_.find({agent, task.framework, task.name});
    return over == warned_.end() ? std::nullopt : std::optional(over->second);
  }
  const Task& its = found->second;
  api::ContainerFacts facts{.executor = its.executor,
                            .container = its.container,
                            .parent = its.parent,
                            .health_failure = its.health_failure};
  for (const std::string& warning : its.warnings) {
    facts.warning.append(facts.warning.empty() ? "" : "; ").append(warning);
  }
  if (its.containerizer == nullptr) return facts;
  if (const auto status = its.containerizer->known_status(its.container)) {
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
  const Task& its = found->second;
  const auto status = its.containerizer->known_status(its.container);
  if (!status || !status->pid) return std::nullopt;
  auto store = sandboxes_.secret_resolver;
  if (store && its.secrets) store = its.secrets;
  return StartedContainer{*status->pid,      its.containerizer->init_program(),
                          its.folder.path(), its.folder.sandbox(),
                          std::move(store),  its.secrets ? its.secrets->role() : ""};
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

void ContainerLauncher::describe(NodeId agent, const std::vector<TaskId>& tasks,
                                 std::function<void(RunningContainers)> done) {
  std::vector<std::pair<Containerizer*, std::string>> containers(tasks.size());
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    const auto found = tasks_.find({agent, tasks[i].framework, tasks[i].name});
    if (found != tasks_.end())
      containers[i] = {found->second.containerizer, found->second.container};
  }
  describe_containers(reactor_, containers, std::move(done));
}

}  // namespace meseta
