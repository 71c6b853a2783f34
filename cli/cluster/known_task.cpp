#include "cli/cluster/known_task.hpp"

#include "api/client.hpp"
#include "backends/linux/os/percent.hpp"

namespace meseta::cli {

namespace {

std::vector<std::string> container_of_task(Json task) {
  std::vector<std::string> path;
  for (const Json status : list_in(task, "statuses")) {
    auto id = status["container_status"]["container_id"];
    for (Json one; id.get(one) == simdjson::SUCCESS; id = one["parent"])
      path.insert(path.begin(), text_in(one, "value"));
    if (!path.empty()) break;
  }
  return path;
}

}  // namespace

Result<KnownTask> find_task(MasterQuery& master, const std::string& name,
                            const std::string& framework) {
  const auto page = master.get("/tasks", "limit=1&task_id=" + percent_encoded(name) +
                                             "&framework_id=" + percent_encoded(framework));
  if (!page) return tl::unexpected(page.error());
  const std::vector<Json> tasks = list_in(*page, "tasks");
  if (tasks.empty()) return refuse("unknown task '" + name + "'; see `meseta tasks --all`");
  const Json task = tasks.front();
  const std::string executor = text_in(task, "executor_id");
  return KnownTask{.framework = text_in(task, "framework_id"),
                   .executor = executor.empty() ? name : executor,
                   .member = executor.empty() ? "" : name,
                   .agent = text_in(task, "slave_id"),
                   .container = container_of_task(task),
                   .ended = api::ClientStatus{.state = text_in(task, "state")}.terminal()};
}

Flag framework_flag() {
  return {.name = "framework", .value = "ID", .help = "Framework of the task.", .standard = "any"};
}

}  // namespace meseta::cli
