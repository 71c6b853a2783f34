#include "backends/linux/containers/launcher/named_containers.hpp"

#include <fcntl.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <filesystem>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/launcher/nested_start.hpp"
#include "backends/linux/containers/launcher/task_report.hpp"
#include "backends/linux/io/os/folder_tree.hpp"

namespace meseta {

namespace {

// How long the meseta-init of a nested container may take to end after a kill. If it takes longer,
// it is stuck, for example on output that no client reads, and gets SIGKILL.
constexpr Duration kNestedKillTimeout = seconds(5);

// Returns the ids in the container's path that follow the task or standalone container that hosts
// it. The result is empty if the container is not nested.
api::ContainerPath nested_ids(const NamedContainer& nested) {
  const bool in_group = !executor_sandbox(nested.host.sandbox).empty();
  return {nested.path.begin() + (in_group ? 2 : 1), nested.path.end()};
}

void adopt_nested(Reactor& reactor, NestedStart::Process process, NamedContainer& to) {
  const auto pipe_of = [&](Descriptor& end) {
    return end.get() < 0 ? nullptr : std::make_unique<Pipe>(reactor, std::move(end));
  };
  to.init = process.pid;
  to.input = pipe_of(process.input);
  to.output = pipe_of(process.output);
  to.errors = pipe_of(process.errors);
  to.window = std::move(process.window);
  if (to.has_terminal()) fcntl(to.window.get(), F_SETFL, O_NONBLOCK);
}

// Returns the role whose secrets a container nested in `parent` may use. For a custom executor, the
// role in `run` is not used, because it changes with the executor's tasks.
std::string role_of_nested(const NamedContainer& parent) {
  if (!parent.run.framework.valid()) return "";
  return parent.run.task->command ? parent.run.task->role.str() : parent.host.executor_role;
}

bool outlives_agent(const NamedContainer& container) {
  return container.kind == NamedContainer::Kind::Nested ? container.outlives_agent
                                                        : container.run.checkpoint;
}

NestedFolder nested_folder_of(const NamedContainer& container) {
  return {container.host.folder, container.path};
}

void notify_launched(NamedContainer& container) {
  if (container.launched) std::exchange(container.launched, nullptr)();
}

}  // namespace

api::ContainerPath container_path_of(const api::ContainerFacts& facts) {
  if (facts.parent.empty()) return {facts.container};
  return {facts.parent, facts.container};
}

NamedContainers::NamedContainers(Reactor& reactor, HostLauncher& launcher)
    : reactor_(reactor), launcher_(launcher) {
  const auto ended = [this](NodeId agent, const TaskEnded& end) {
    const auto host = hosts_.extract({agent, {end.framework, end.task}});
    if (!host) return false;
    const bool standalone = host.mapped()->kind == NamedContainer::Kind::Standalone;
    if (standalone) launcher_.reap(agent, end.framework, end.task);
    finish(host.mapped(), end);
    return standalone;
  };
  launcher_.add_listener(
      {.started = [this](NodeId agent, const TaskId& task) { return on_started(agent, task); },
       .ended = ended});
}

void NamedContainers::add_agent(NodeId node, const Agent& agent, const std::string& work) {
  agents_.emplace(node, &agent);
  for (const TaskFolder& folder : TaskFolder::leftovers(work, true)) {
    if (NestedFolder::is_used(folder.path())) unrecovered_.insert(folder.path());
    const Text name(std::filesystem::path(folder.path()).filename().string());
    if (TaskFolder(work, {}, name).path() != folder.path()) continue;
    add_standalone(node, make_ref(TaskInfo{.name = name}))->host.sandbox = folder.sandbox();
    launcher_.recover(node, {}, name);
  }
}

NamedContainers::Container NamedContainers::add(NamedContainer container) {
  auto added = std::make_shared<NamedContainer>(std::move(container));
  Container& place = all_[added->path];
  std::erase(ended_, place);
  place = added;
  if (added->kind != NamedContainer::Kind::Nested) hosts_[{added->agent, added->task()}] = added;
  return added;
}

NamedContainers::Container NamedContainers::add_standalone(NodeId agent,
                                                           const Ref<TaskInfo>& task) {
  return add({.kind = NamedContainer::Kind::Standalone,
              .path = {task->name.str()},
              .agent = agent,
              .run = {.task = task, .checkpoint = true},
              .user = user_of(*task)});
}

NamedContainers::Container NamedContainers::find(const api::ContainerPath& path) {
  if (const auto known = all_.find(path); known != all_.end()) return known->second;
  for (const auto& [node, agent] : agents_) {
    for (const RunTask& run : agent->launched()) {
      const TaskId task{run.framework, run.task->name};
      const auto facts = launcher_.find_container(node, task, {});
      if (!facts || container_path_of(*facts) != path) continue;
      const auto host = launcher_.find_started(node, task);
      if (!host) return nullptr;
      Container found = add({.path = path, .agent = node, .run = run, .user = user_of(*run.task)});
      found->connect(reactor_, *host);
      return found;
    }
  }
  return nullptr;
}

std::vector<NamedContainers::Container> NamedContainers::running() const {
  std::vector<Container> found;
  for (const auto& [path, container] : all_) {
    if (!container->end && container->kind != NamedContainer::Kind::Task)
      found.push_back(container);
  }
  return found;
}

NamedContainers::Container NamedContainers::launch_standalone(NodeId agent,
                                                              const api::AgentCall& call) {
  Container container = add_standalone(agent, call.launch);
  launcher_.launch(agent, container->run);
  return container;
}

bool NamedContainers::on_started(NodeId agent, const TaskId& task) {
  const auto found = hosts_.find({agent, task});
  const bool standalone =
      found != hosts_.end() && found->second->kind == NamedContainer::Kind::Standalone;
  if (!standalone && unrecovered_.empty()) return false;
  const auto host = launcher_.find_started(agent, task);
  Container container = standalone ? found->second : nullptr;
  if (host && standalone) container->connect(reactor_, *host);
  if (host && unrecovered_.erase(host->folder) > 0) {
    const auto facts = standalone ? std::nullopt : launcher_.find_container(agent, task, {});
    if (facts) container = find(container_path_of(*facts));
    if (container) recover_nested(*container);
  }
  if (standalone) notify_launched(*container);
  return standalone;
}

void NamedContainers::recover_nested(const NamedContainer& parent) {
  for (const std::string& id : nested_folder_of(parent).children()) {
    api::ContainerPath path = parent.path;
    path.push_back(id);
    const NestedFolder folder(parent.host.folder, path);
    const std::string user = folder.user();
    const Container container = add({.kind = NamedContainer::Kind::Nested,
                                     .path = std::move(path),
                                     .agent = parent.agent,
                                     .run = parent.run,
                                     .host = parent.host,
                                     .user = user.empty() ? parent.user : user,
                                     .other_user = !user.empty(),
                                     .outlives_agent = true});
    recover_nested(*container);
    const InitFolder files(folder.path());
    container->init = files.has_live_init() ? files.pid().value_or(0) : 0;
    if (container->init == 0) {
      finish_recovered(container);
      continue;
    }
    container->open_terminal(reactor_, folder.path());
    reactor_.when_exited(container->init, [this, container] { finish_recovered(container); });
  }
}

// Records the end of a recovered nested container. Its keeper process is not a child of this
// process, so the exit status is read from the keeper's `status` file. If that file is missing, the
// keeper was killed, and the container with it.
void NamedContainers::finish_recovered(const Container& container) {
  const InitStatus status =
      InitFolder(nested_folder_of(*container).path())
          .status()
          .value_or(InitStatus{.how = InitStatus::How::Signaled, .code = SIGKILL});
  const bool exited = status.how == InitStatus::How::Exited;
  const ContainerEnd end{.how = exited ? ContainerEnd::How::Exited : ContainerEnd::How::Signaled,
                         .code = status.code,
                         .killed = (status.killed || container->killed) && !exited};
  finish(container, task_report({}, {}, end));
}

NamedContainers::Container NamedContainers::launch_nested(const NamedContainer& parent,
                                                          const api::AgentCall& call) {
  const TaskInfo& wanted = *call.launch;
  Container container = add({.kind = NamedContainer::Kind::Nested,
                             .path = call.container,
                             .agent = parent.agent,
                             .run = parent.run,
                             .host = parent.host,
                             .user = wanted.user.empty() ? parent.user : wanted.user.str(),
                             .other_user = parent.other_user || !wanted.user.empty(),
                             .session = call.type == api::AgentCall::Type::LaunchSession});
  container->outlives_agent = !container->session && outlives_agent(parent);
  const NestedStart start{.parent = parent.host,
                          .ids = nested_ids(*container),
                          .command = api::command_of(wanted).value_or(api::Command()),
                          .user = container->other_user ? container->user : "",
                          .terminal = api::container_of(wanted).terminal,
                          .session = container->session,
                          .role = role_of_nested(parent),
                          .folder = container->outlives_agent
                                        ? std::optional(nested_folder_of(*container))
                                        : std::nullopt};
  const auto process = std::make_shared<Result<NestedStart::Process>>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General, [start, process] { *process = start.run(); },
      [this, container, process] {
        if (!*process) {
          const ContainerEnd end{.how = ContainerEnd::How::Unlaunchable,
                                 .message = process->error().message};
          return finish(container, task_report({}, {}, end));
        }
        adopt_nested(reactor_, std::move(**process), *container);
        if (container->killed) kill(container);
        notify_launched(*container);
        watch_nested(container);
      });
  return container;
}

void NamedContainers::watch_nested(const Container& container) {
  reactor_.when_exited(container->init, [this, container] {
    int status = 0;
    waitpid(container->init, &status, 0);
    const bool exited = WIFEXITED(status);
    const ContainerEnd end{.how = exited ? ContainerEnd::How::Exited : ContainerEnd::How::Signaled,
                           .code = exited ? WEXITSTATUS(status) : WTERMSIG(status),
                           .killed = container->killed && !exited};
    finish(container, task_report({}, {}, end));
  });
}

void NamedContainers::kill(const Container& container) {
  if (container->end) return;
  container->killed = true;
  if (container->kind != NamedContainer::Kind::Nested) {
    return launcher_.kill(container->agent, container->run.framework, container->run.task->name,
                          {});
  }
  if (container->init == 0) return;
  ::kill(container->init, SIGQUIT);
  reactor_.after(kNestedKillTimeout, [container] {
    if (container->init != 0) ::kill(container->init, SIGKILL);
  });
}

void NamedContainers::finish(const Container& container, const TaskEnded& end) {
  container->end = end;
  container->init = 0;
  container->input = nullptr;
  container->window = Descriptor();
  const api::ContainerPath& path = container->path;
  for (const Container& other : running()) {
    if (other->path.size() > path.size() &&
        std::equal(path.begin(), path.end(), other->path.begin()))
      kill(other);
  }
  ended_.push_back(container);
  if (ended_.size() > kEndedMax) {
    all_.erase(ended_.front()->path);
    ended_.pop_front();
  }
  notify_launched(*container);
  if (container->input_ended) std::exchange(container->input_ended, nullptr)();
  for (const auto& waiter : std::exchange(container->waiters, {})) waiter.notify(end);
}

void NamedContainers::remove(const Container& container, std::function<void()> removed) {
  all_.erase(container->path);
  std::erase(ended_, container);
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [sandbox = container->host.sandbox, ids = nested_ids(*container),
       folder = nested_folder_of(*container), kept = container->outlives_agent] {
        if (kept) folder.remove();
        if (!ids.empty()) return remove_nested_output(sandbox, ids);
        if (!sandbox.empty()) remove_tree(sandbox);
      },
      std::move(removed));
}

}  // namespace meseta
