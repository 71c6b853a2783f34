#include "backends/linux/containers/launcher/container_launcher.hpp"

#include <algorithm>
#include <csignal>

#include "backends/linux/containers/common/hidden_words.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/launcher/task_report.hpp"
#include "backends/linux/containers/volumes/named/plugin_mounts.hpp"
#include "backends/linux/io/os/fault_point.hpp"
#include "services/report/agent_remarks.hpp"

namespace meseta {

void ContainerLauncher::end_unlaunched(const Key& key, Task& task, ContainerEnd end) {
  task.containerizer = &containerizers_->of(task.folder);
  ended(key, std::string(task.container), std::move(end));
}

Containerizer::Callbacks ContainerLauncher::callbacks(const Key& key,
                                                      const std::string& container) {
  return {.progress =
              [this, key, container](const ContainerSteps& steps) {
                report_steps(key, container, steps);
                Task* const task = find(key, container);
                for (const ContainerStep& step : steps.list) {
                  if (task == nullptr) continue;
                  if (step.name == init_protocol::kDenied) task->cause = services::kLoginCause;
                  if (step.failure.empty()) continue;
                  if (step.name == "pull") task->cause = services::kImageCause;
                  if (step.name == "fetch") task->cause = services::kFilesCause;
                }
              },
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
  bool taken = false;
  for (const Listener& listener : listeners_)
    taken |= listener.started && listener.started(key.agent, {key.framework, key.task});
  if (taken) return;
  reactor_.loop().post(key.agent, TaskStarted{key.framework, key.task}, task->since);
  reactor_.turn();
  fault_point("start: told");
}

std::string ContainerLauncher::without_secret_words(const Key& key, std::string text) const {
  const auto words = secret_words_.find(key);
  if (words == secret_words_.end()) return text;
  return hide_words(std::move(text), words->second);
}

void ContainerLauncher::report_steps(const Key& key, const std::string& container,
                                     const ContainerSteps& steps) const {
  if (!observer_ || !agents_.contains(key.agent)) return;
  for (ContainerStep step : steps.list) {
    step.failure = without_secret_words(key, std::move(step.failure));
    if (step.name != init_protocol::kDenied)
      observer_({{key.framework, key.task}, container, step});
  }
}

void ContainerLauncher::ended(const Key& key, const std::string& container, ContainerEnd end) {
  const Task* const known = find(key, container);
  if (known == nullptr) return;
  if (known->outlives && (!known->warnings.empty() || *known->cause != '\0')) {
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
  // Unmount the plugin volumes before the end is reported, because the framework may attach them to
  // another machine as soon as it learns of the end.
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
  if (end.how == ContainerEnd::How::Unlaunchable)
    told.message = Text(without_secret_words(key, told.message.str()));
  secret_words_.erase(key);
  TaskOrder& order = agents_.at(key.agent).order;
  order.forget({key.framework, key.task});
  if (told.state == TaskState::Finished)
    order.reach({key.framework, key.task}, TaskOrder::Stage::Finished);
  bool taken = false;
  for (const Listener& listener : listeners_)
    taken |= listener.ended && listener.ended(key.agent, told);
  if (taken) return;
  reactor_.loop().post(key.agent, std::move(told), reactor_.clock().now());
  reactor_.turn();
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

ContainerEnd ContainerLauncher::killed_early() {
  return {.how = ContainerEnd::How::Signaled, .code = SIGKILL, .killed = true};
}

}  // namespace meseta
