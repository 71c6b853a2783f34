#include "api/task_limits.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/devices/gpus.hpp"
#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/containers/launcher/executor_volumes.hpp"
#include "backends/linux/containers/secrets/executor_secrets.hpp"
#include "engine/agent/custom_executor.hpp"
#include "engine/base/try.hpp"

namespace meseta {

void ContainerLauncher::resize(NodeId agent, FrameworkId framework, const Text& task,
                               const Resources& resources) {
  const auto found = tasks_.find({agent, framework, task});
  if (found == tasks_.end() || found->second.containerizer == nullptr) return;
  ContainerConfig config = config_of(resources);
  if (const auto& access = agents_.at(agent).access; access && access->tasks_of) {
    api::sum_limits(access->tasks_of(framework, task), resources, config.spec);
  }
  found->second.had_cpus_max |= config.spec.cpus_max.has_value();
  config.had_cpus_max = found->second.had_cpus_max;
  found->second.containerizer->update(found->second.container, config);
  Task& entry = found->second;
  if (!entry.may_have_volumes) return;
  if (const auto kept = ExecutorVolumes(entry.folder).keep_only(config.persistent); !kept) {
    entry.eviction = {StatusReason::ContainerUpdateFailed, kept.error().message};
    entry.containerizer->kill(entry.container, {});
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
  return ExecutorVolumes(found->second.folder).add_task_volumes(task);
}

}  // namespace meseta
