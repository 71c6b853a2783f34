// TaskAccess lists what one task of a team needs from its machine, regardless of how the task was
// submitted.
//
// Services, jobs, nested containers, and the tasks, task groups and executors of frameworks are all
// translated into a TaskAccess. Only check_access() decides whether the access is allowed, so a
// rule that is added there applies to all of them.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/accounts/rights.hpp"

namespace meseta::accounts {

struct TaskAccess {
  bool in_private_network = false;
  // True if the task is a service or a job. Only these can ask for the private network.
  bool is_service_or_job = false;
  Names users;       // The user of each process that runs without an image.
  Names host_paths;  // The paths of the machine that the task mounts, including devices.
  Names networks;    // The networks that the task joins, except standard networks such as `host`.
  Names ports;       // The ports that the task publishes.
  Names uris;
  Names privileges;  // The fields of the task that only a privileged team may use.
};

// Fails if `task` needs something that the account `name` has not been granted. The error names the
// first missing grant, and includes the full command with which an admin can add all missing
// grants.
[[nodiscard]] Result<void> check_access(const std::string& name, const Rights& rights,
                                        const TaskAccess& task);

[[nodiscard]] inline bool is_unlimited(const Rights& rights) {
  return rights.role == Role::Admin || rights.privileged;
}

}  // namespace meseta::accounts
