#include "cli/linux/cluster/known_task.hpp"

#include <algorithm>
#include <set>

#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"
#include "engine/event/task_state.hpp"

namespace meseta::cli {

namespace {

std::vector<std::string> container_of_task(Json task) {
  std::vector<std::string> path;
  for (const Json status : list_in(task, "statuses")) {
    for (auto id = json_at(status, "/container_status/container_id"); id;
         id = json_at(*id, "parent")) {
      path.insert(path.begin(), text_in(*id, "value"));
    }
    if (!path.empty()) break;
  }
  return path;
}

}  // namespace

bool names_terminal_state(const std::string& name) {
  for (int i = 0; i < kTaskStates; ++i) {
    const auto state = static_cast<TaskState>(i);
    if (to_string(state) == name) return is_terminal(state);
  }
  return false;
}

ErrorOr<KnownTask> find_task(MasterQuery& master, const std::string& name,
                             const std::string& framework) {
  const auto page = master.get("/tasks", "limit=1&task_id=" + percent_encoded(name) +
                                             "&framework_id=" + percent_encoded(framework));
  TRY(page);
  const std::vector<Json> tasks = list_in(*page, "tasks");
  if (tasks.empty() && !framework.empty()) {
    const auto id = find_framework(master, framework);
    TRY(id);
    if (*id != framework) return find_task(master, name, *id);
  }
  if (tasks.empty())
    return refuse_as(ErrorKind::NotFound, "unknown task '" + name + "'; see `meseta tasks --all`");
  const Json task = tasks.front();
  const std::string state = text_in(task, "state");
  if (state == "TASK_UNREACHABLE")
    return refuse("the agent running task '" + name + "' is unreachable; see `meseta agents`");
  const std::string executor = text_in(task, "executor_id");
  return KnownTask{.framework = text_in(task, "framework_id"),
                   .executor = executor.empty() ? name : executor,
                   .member = executor.empty() ? "" : name,
                   .agent = text_in(task, "slave_id"),
                   .container = container_of_task(task),
                   .ended = names_terminal_state(state),
                   .started = state != "TASK_STAGING" && state != "TASK_STARTING"};
}

Result<std::vector<std::string>> frameworks_running(MasterQuery& master, const std::string& name) {
  const auto page = master.get("/tasks", "limit=-1&task_id=" + percent_encoded(name));
  TRY(page);
  std::set<std::string> ids;
  for (const Json task : list_in(*page, "tasks")) {
    if (!names_terminal_state(text_in(task, "state"))) ids.insert(text_in(task, "framework_id"));
  }
  return std::vector(ids.begin(), ids.end());
}

std::vector<Json> frameworks_named(Json summary, const std::string& name) {
  std::vector<Json> all = list_in(summary, "frameworks");
  std::erase_if(all, [&](Json one) { return text_in(one, "name") != name; });
  const auto is_foreign = [](Json one) { return is_set(one, "other_team"); };
  if (!std::ranges::all_of(all, is_foreign)) std::erase_if(all, is_foreign);
  return all;
}

Result<std::string> find_framework(MasterQuery& master, const std::string& name) {
  if (name.empty()) return refuse("the framework name is empty; see `meseta frameworks`");
  const auto page = master.summary("frameworks", "/state-summary");
  TRY(page);
  for (const Json framework : list_in(*page, "frameworks")) {
    if (text_in(framework, "id") == name) return name;
  }
  std::vector<std::string> ids;
  for (const Json framework : frameworks_named(*page, name))
    ids.push_back(text_in(framework, "id"));
  if (ids.size() <= 1) return ids.empty() ? name : ids.front();
  return refuse(std::to_string(ids.size()) + " frameworks have the name '" + name +
                "'; use an id from `meseta frameworks`");
}

std::size_t reachable_tasks(Json counts) {
  std::size_t sum = 0;
  for (const auto& [key, count] : members_in(counts, "")) {
    if (key.starts_with("TASK_") && key != "TASK_UNREACHABLE")
      sum += static_cast<std::size_t>(number_in(count, ""));
  }
  return sum;
}

Flag framework_flag() {
  return {.name = "framework",
          .value = "FRAMEWORK",
          .help = "Id or name of the task's framework.",
          .standard = "any"};
}

}  // namespace meseta::cli
