// KnownTask is a task that the user has named in a command, as the master reports it.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"
#include "engine/base/error.hpp"

namespace meseta::cli {

struct KnownTask {
  std::string framework;
  std::string executor;
  // The id of the task if its executor may run several tasks. Otherwise it is empty.
  std::string member;
  std::string agent;
  // The ids of the task's parent containers, outermost first, followed by the id of the task's own
  // container. It is empty if the container is not known yet.
  std::vector<std::string> container;
  bool ended = false;
  bool started = false;
};

// Returns true if `name` is the name of a terminal task state, such as `TASK_FAILED`.
[[nodiscard]] bool names_terminal_state(const std::string& name);

// Returns the newest task with the id `name`. `framework` is the id or name of the task's
// framework, or empty to search all frameworks. The error kind is NotFound if the master answered
// but knows no such task.
[[nodiscard]] ErrorOr<KnownTask> find_task(MasterQuery& master, const std::string& name,
                                           const std::string& framework);

// Returns the ids of the frameworks that have a task with the id `name` that has not ended.
[[nodiscard]] Result<std::vector<std::string>> frameworks_running(MasterQuery& master,
                                                                  const std::string& name);

// Returns the definition of the --framework flag.
[[nodiscard]] Flag framework_flag();

// Returns the id of the framework whose id or name is `name`. Fails if several frameworks have that
// name. If none matches, `name` is returned unchanged, because it may be the id of a framework that
// has ended or that this user may not see.
[[nodiscard]] Result<std::string> find_framework(MasterQuery& master, const std::string& name);

// Returns the total number of tasks in `counts`, not including unreachable tasks. `counts` is an
// object from the /summary page with one number for each state, such as TASK_RUNNING.
[[nodiscard]] std::size_t reachable_tasks(Json counts);

// Returns the frameworks called `name` in a /state-summary page. Frameworks of other teams are
// returned only if the caller's own team has no framework with that name.
[[nodiscard]] std::vector<Json> frameworks_named(Json summary, const std::string& name);

}  // namespace meseta::cli
