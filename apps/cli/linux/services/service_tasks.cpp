#include "cli/linux/services/service_tasks.hpp"

#include "backends/linux/io/os/percent.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "engine/base/try.hpp"
#include "services/instance.hpp"

namespace meseta::cli {

Result<std::vector<ServiceTask>> service_tasks(MasterQuery& master, const std::string& framework,
                                               const std::string& name) {
  const auto page = master.get("/tasks", "limit=-1&framework_id=" + percent_encoded(framework) +
                                             "&service=" + percent_encoded(name));
  TRY(page);
  std::vector<ServiceTask> tasks;
  for (const Json task : list_in(*page, "tasks")) {
    const std::string id = text_in(task, "id");
    const bool is_ours = services::launch_number_of(Text(id)) != 0;
    const std::string instance = is_ours ? services::instance_of(Text(id)).str() : id;
    const std::string service =
        instance == id ? text_in(task, "name") : services::service_of(Text(instance));
    if (name != service && name != service + id.substr(instance.size())) continue;
    const std::string state = text_in(task, "state");
    const std::vector<Json> statuses = list_in(task, "statuses");
    const bool unhealthy = !statuses.empty() && statuses.back()["healthy"].is_bool() &&
                           !is_set(statuses.back(), "healthy");
    tasks.push_back({.id = id,
                     .instance = instance,
                     .executor = text_in(task, "executor_id"),
                     .agent = text_in(task, "slave_id"),
                     .running = state == "TASK_RUNNING",
                     .unreachable = state == "TASK_UNREACHABLE",
                     .ended = names_terminal_state(state),
                     .failed = state == "TASK_FAILED" || unhealthy});
  }
  return tasks;
}

}  // namespace meseta::cli
