// This file lists the tasks of a service that the master still remembers: its instances, and their
// sidecars and steps.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

struct ServiceTask {
  std::string id;
  // The id of the instance that the task belongs to. It differs from `id` only for a sidecar or a
  // step.
  std::string instance;
  // The id of the task's executor, or empty if the task is not in a task group.
  std::string executor;
  std::string agent;
  bool running = false;
  bool unreachable = false;
  bool ended = false;
  bool failed = false;
};

// Returns the tasks of a service, newest first. `name` is a service such as `web` for all of its
// tasks, or `web.logs` for only the tasks of that sidecar or step.
[[nodiscard]] Result<std::vector<ServiceTask>> service_tasks(MasterQuery& master,
                                                             const std::string& framework,
                                                             const std::string& name);

}  // namespace meseta::cli
