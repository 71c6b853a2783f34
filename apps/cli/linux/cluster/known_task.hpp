// KnownTask: the task that the user of a command refers to.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"
#include "engine/base/error.hpp"

namespace meseta::cli {

struct KnownTask {
  std::string framework;
  std::string executor;
  std::string member;  // The id of the task, if its executor may run several. Else empty.
  std::string agent;
  std::vector<std::string> container;  // Its id, after those of its parents. Empty: not known yet.
  bool ended = false;
  bool started = false;
};

// Whether the state with this name, such as `TASK_FAILED`, is terminal.
[[nodiscard]] bool names_terminal_state(const std::string& name);

// The newest task with this id. `framework`: the id of its framework. Empty: any framework.
// NotFound: the master has answered, and knows no such task.
[[nodiscard]] ErrorOr<KnownTask> find_task(MasterQuery& master, const std::string& name,
                                           const std::string& framework);

// The ids of the frameworks that have a task with this id which has not ended.
[[nodiscard]] Result<std::vector<std::string>> frameworks_running(MasterQuery& master,
                                                                  const std::string& name);

// --framework
[[nodiscard]] Flag framework_flag();

// The id of the framework with this id or name. Refuses a name that several frameworks have. Other
// texts are returned as they are: the framework may have ended, or be hidden from this reader.
[[nodiscard]] Result<std::string> find_framework(MasterQuery& master, const std::string& name);

// The sum of the numbers such as TASK_RUNNING in an object of /summary, without TASK_UNREACHABLE.
[[nodiscard]] std::size_t reachable_tasks(Json counts);

// Returns the frameworks of /state-summary that have this name. Those of other teams count only if
// the caller has none.
[[nodiscard]] std::vector<Json> frameworks_named(Json summary, const std::string& name);

}  // namespace meseta::cli
