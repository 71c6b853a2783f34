// This file has the functions of ContainerLauncher that run the checks of tasks.
#include <algorithm>

#include "api/check.hpp"
#include "api/image_check.hpp"
#include "backends/linux/containers/common/health_words.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/launcher/check_output.hpp"
#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/containers/launcher/image_health.hpp"
#include "backends/linux/containers/launcher/task_report.hpp"
#include "backends/linux/containers/secrets/container_secrets.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

// Returns the HEALTHCHECK of the container's image, encoded as in common/health_words.hpp. Returns
// nullopt if the task folder `folder` has no record of the image.
std::optional<std::vector<std::string>> health_words_in(const std::string& folder) {
  if (const ContainerPlan plan = InitFolder(folder).plan(); plan.docker.socket.empty()) {
    // An image that is just an unpacked folder has no configuration, and therefore no check.
    if (plan.pull_command.empty() && !plan.layers.empty()) return std::vector<std::string>();
    const auto text = read_file(folder + init_protocol::kImageFile);
    const auto image = text ? parse_container_plan(*text) : std::nullopt;
    return image ? std::optional(image->image.health) : std::nullopt;
  }
  const auto inspection =
      parse_json(read_file(folder + init_protocol::kDockerFile + keeper_protocol::kInspectionFile)
                     .value_or(""));
  const JsonValue* const config =
      inspection && inspection->items.size() == 1 ? inspection->items[0].find("Config") : nullptr;
  return config != nullptr ? std::optional(health_words_of(*config)) : std::nullopt;
}

}  // namespace

void ContainerLauncher::check(NodeId agent, const RunTask& run, CheckPurpose purpose) {
  const Key key{agent, run.framework, run.task->name};
  const auto task = tasks_.find(key);
  if (task == tasks_.end() || task->second.containerizer == nullptr) return;
  const std::string& container = task->second.container;
  auto check = api::check_of(*run.task, purpose);
  if (purpose == CheckPurpose::Health && check && check->kind == CheckKind::Command &&
      check->command.argv.front() == api::kImageCheckProgram) {
    return report_image_health(key, task->second, run.task, check->command.argv);
  }
  const bool is_quiet = check && check->kind != CheckKind::Tcp && is_service_instance(*run.task);
  const auto output = is_quiet ? std::make_shared<std::string>() : nullptr;
  const auto answer = [this, key, container, purpose, output,
                       info = run.task](std::optional<std::int32_t> value) {
    Task* const entry = find(key, container);
    if (entry == nullptr) return;
    if (purpose == CheckPurpose::Health && !entry->kill_grace) {
      entry->unhealthy = !CheckResult{info->supervision->health.kind, value}.healthy();
      if (entry->unhealthy) {
        entry->health_failure = health_failure(*info, value);
        const std::string line =
            output ? check_output_of(*info, entry->folder.path(), *output) : "";
        if (!line.empty()) entry->health_failure += ": " + line;
      }
    }
    report_check(key, purpose, value);
  };
  if (!check) return answer(std::nullopt);
  // A checkpointed task is stored without its sensitive check command, and an empty command would
  // always pass. So the command is read from the container's secret files.
  if (check->command.is_secret && check->command.entrypoint_args.empty()) {
    check->command.argv = secret_health_argv(task->second.folder.path());
    if (check->command.argv.empty()) return answer(std::nullopt);
  }
  if (!check->command.secrets.empty()) {
    add_check_secrets(task->second.folder.path(), purpose, check->command.environment);
  }
  Containerizer& containerizer = *task->second.containerizer;
  const Duration timeout = run.task->supervision->check(purpose).timeout;
  if (output) return containerizer.check_quietly(container, *check, timeout, output, answer);
  containerizer.check(container, *check, timeout, answer);
}

void ContainerLauncher::report_check(const Key& key, CheckPurpose purpose,
                                     std::optional<std::int32_t> value) {
  reactor_.loop().post(key.agent, TaskChecked{key.framework, key.task, purpose, value},
                       reactor_.clock().now());
  reactor_.schedule_turn();
}

// The engine requests the next check soon after each result. So this function delays the result
// until there is something to report. For an image without a check, it reports only once.
void ContainerLauncher::report_image_health(const Key& key, Task& task, const Ref<TaskInfo>& info,
                                            const std::vector<std::string>& arguments) {
  if (task.image_health) return run_image_check(key, task, info);
  if (std::exchange(task.has_read_image_check, true)) return;
  const auto words = health_words_in(task.folder.path());
  if (words && words->size() > kHealthNumbers) {
    task.image_health = std::make_shared<ImageHealth>(*words, std::span(arguments).subspan(1),
                                                      reactor_.clock().now());
    return run_image_check(key, task, info);
  }
  if (!words) task.health_failure = "the health check failed: the agent has no record of the image";
  reactor_.after({}, [this, key, container = task.container, status = words ? 0 : 1] {
    if (find(key, container) != nullptr) report_check(key, CheckPurpose::Health, status);
  });
}

void ContainerLauncher::run_image_check(const Key& key, const Task& task,
                                        const Ref<TaskInfo>& info) {
  // Compare the ImageHealth too, because a task that was recovered in the meantime has the same
  // container but a new ImageHealth.
  const auto find_task = [this, key, container = task.container, health = task.image_health] {
    Task* const entry = find(key, container);
    return entry != nullptr && entry->image_health == health && !entry->kill_grace ? entry
                                                                                   : nullptr;
  };
  const auto output = std::make_shared<std::string>();
  const auto on_result = [this, key, info, output, find_task](std::optional<std::int32_t> value) {
    Task* const entry = find_task();
    if (entry == nullptr) return;
    const std::optional<bool> verdict =
        entry->image_health->record_result(value == 0, reactor_.clock().now());
    if (!verdict) return run_image_check(key, *entry, info);
    if (!*verdict) {
      const std::string line = check_output_of(*info, entry->folder.path(), *output);
      entry->health_failure = image_check_failure(entry->image_health->command(), value) +
                              (line.empty() ? "" : ": " + line);
    }
    report_check(key, CheckPurpose::Health, value);
  };
  const Duration pause = task.image_health->next_run() - reactor_.clock().now();
  reactor_.after(std::max(pause, Duration{}), [output, find_task, on_result] {
    const Task* const entry = find_task();
    if (entry == nullptr) return;
    api::Check check;
    check.kind = CheckKind::Command;
    check.command.argv = entry->image_health->command();
    entry->containerizer->check_quietly(entry->container, check, entry->image_health->timeout(),
                                        output, on_result);
  });
}

}  // namespace meseta
