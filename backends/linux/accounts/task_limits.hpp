// Task limits isolate the tasks of a team from the machine, and therefore from other teams.
//
//   1. The master refuses anything that the team has not been granted. It checks a service when
//      the service is deployed, and a framework's task when the task is launched. Both use the
//      check in task_access.hpp.
//   2. The master marks the task as confined, and the agent then drops the task's privileges
//      (see containerizers/confinement.hpp).
//
// All tasks of namespaces are confined, even if an admin deployed them. Removing an account
// therefore gives its services no additional rights. The exception is a task that runs as root
// without an image.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/accounts/task_access.hpp"
#include "engine/event/operation.hpp"
#include "services/stack.hpp"

namespace meseta::accounts {

// Returns what a service's task needs from its machine. `user` is the namespace's default user. The
// result lists no ports, because published ports are not part of a TaskSpec.
[[nodiscard]] TaskAccess access_of(const services::TaskSpec& task, const std::string& user);
// Removes from `spec` the sysctls that check_access() would refuse, and adds a warning instead.
// Earlier releases ignored the sysctls in Compose files, and such files must still deploy.
void drop_ungranted_sysctls(const Rights& rights, services::ServiceSpec& spec);

// Checks the tasks that `operations` launch, and marks them as confined. A refused task is turned
// into an invalid task: it has no resources, and its payload holds the reason. `account` is the
// account of the framework's principal, or null if there is none.
void limit_launches(const Account* account, const FrameworkInfo& framework, bool is_namespace,
                    std::vector<Operation>& operations);

}  // namespace meseta::accounts
