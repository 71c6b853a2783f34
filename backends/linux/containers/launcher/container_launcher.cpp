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
  on_ended(key, std::string(task.container), std::move(end));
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
          .started = [this, key, container] { on_started(key, container); }};
}

void ContainerLauncher::watch(const Key& key, const Task& task) {
  task.containerizer->wait(task.container,
                           [this, key, container = task.container](const ContainerEnd& end) {
                             on_ended(key, container, end);
                           });
}

ContainerLauncher::Task* ContainerLauncher::find(const Key& key, const std::string& container) {
  const auto task = tasks_.find(key);
  return task != tasks_.end() && task->second.container == container ? &task->second : nullptr;
}

void ContainerLauncher::on_started(const Key& key, const std::string& container) {
  Task* const task = find(key, container);
  if (task == nullptr) return;
  task->started = true;
  agents_.at(key.agent).order.set_stage({key.framework, key.task}, TaskOrder::Stage::Started);
  task->started_at = reactor_.clock().now();
  bool taken = false;
  for (const Listener& listener : listeners_)
    taken |= listener.started && listener.started(key.agent, {key.framework, key.task});
  if (taken) return;
  reactor_.loop().post(key.agent, TaskStarted{key.framework, key.task}, task->started_at);
  reactor_.schedule_turn();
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

void ContainerLauncher::on_ended(const Key& key, const std::string& container, ContainerEnd end) {
  const Task* const known = find(key, container);
  if (known == nullptr) return;
  if (known->outlives_agent && (!known->warnings.empty() || *known->cause != '\0')) {
    if (auto facts = find_container(key.agent, {key.framework, key.task}, {}))
      ended_facts_[key] = *std::move(facts);
  }
  Task task = std::move(tasks_.extract(key).mapped());
  if (task.eviction && end.killed) end.limitation = task.eviction;
  if (task.unhealthy && end.killed) end.message = task.health_failure;
  if (task.started) {
    const Duration ran = reactor_.clock().now() - task.started_at;
    report_steps(key, container, {.container = {}, .list = {{"wait", ran, end_failure(end)}}});
  }
  report_steps(key, container, end.steps);
  PluginMounts& mounts = *agents_.at(key.agent).mounts;
  if (!mounts.has(container)) return remove_and_report(key, task, end);
  // Unmount the plugin volumes before the end is reported, because the framework may attach them to
  // another machine as soon as it learns of the end.
  mounts.release(container, [this, key, end, ended_task = std::make_shared<Task>(std::move(task))] {
    remove_and_report(key, *ended_task, end);
  });
}

void ContainerLauncher::remove_and_report(const Key& key, const Task& task,
                                          const ContainerEnd& end) {
  const std::string& container = task.container;
  if (task.outlives_agent) return report(key, end);
  task.containerizer->destroy(task.folder, [=, this](const ContainerSteps& steps) {
    report_steps(key, container, steps);
    if (agents_.contains(key.agent)) report(key, end);
  });
}

void ContainerLauncher::report(const Key& key, const ContainerEnd& end) {
  agents_.at(key.agent).parents.on_ended({key.framework, key.task});
  TaskEnded task_ended = task_report(key.framework, key.task, end);
  if (end.how == ContainerEnd::How::Unlaunchable)
    task_ended.message = Text(without_secret_words(key, task_ended.message.str()));
  secret_words_.erase(key);
  TaskOrder& order = agents_.at(key.agent).order;
  order.forget({key.framework, key.task});
  if (task_ended.state == TaskState::Finished)
    order.set_stage({key.framework, key.task}, TaskOrder::Stage::Finished);
  bool taken = false;
  for (const Listener& listener : listeners_)
    taken |= listener.ended && listener.ended(key.agent, task_ended);
  if (taken) return;
  reactor_.loop().post(key.agent, std::move(task_ended), reactor_.clock().now());
  reactor_.schedule_turn();
}

void ContainerLauncher::kill(NodeId agent, FrameworkId framework, const Text& task,
                             Duration grace) {
  const auto found = tasks_.find({agent, framework, task});
  if (found == tasks_.end()) return;
  Task& entry = found->second;
  entry.kill_grace = std::min(entry.kill_grace.value_or(grace), grace);
  if (entry.containerizer != nullptr) return entry.containerizer->kill(entry.container, grace);
  if (agents_.at(agent).mounts->has(entry.container))
    end_unlaunched({agent, framework, task}, entry, killed_early());
}

bool ContainerLauncher::evict(NodeId agent, const TaskId& task, const std::string& container,
                              const std::string& why) {
  Task* const entry = find({agent, task.framework, task.name}, container);
  if (entry == nullptr || entry->containerizer == nullptr || entry->eviction) return false;
  constexpr std::size_t kWhyBytesMax = 1024;
  entry->eviction = {StatusReason::ContainerPreempted, "Evicted: " + why.substr(0, kWhyBytesMax)};
  entry->containerizer->kill(container, {});
  return true;
}

void ContainerLauncher::reap(NodeId agent, FrameworkId framework, const Text& task) {
  const Key key{agent, framework, task};
  Agent& host = agents_.at(agent);
  ended_facts_.erase(key);
  host.parents.on_reaped({framework, task});
  const TaskFolder folder(host.work, framework, task);
  if (!folder.exists()) return;
  const TaskFolder away = folder.move_aside();
  containerizers_->of(away).destroy(
      away, [this, key, container = away.container()](const ContainerSteps& steps) {
        report_steps(key, container, steps);
      });
}

ContainerEnd ContainerLauncher::killed_early() {
  return {.how = ContainerEnd::How::Signaled, .code = SIGKILL, .killed = true};
}

}  // namespace meseta
