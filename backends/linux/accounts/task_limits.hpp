// Task limits are what keeps the tasks of a team from the machine, and so from other teams.
//
//   1. The master refuses what the team was not granted: a service when it is deployed, and a task
//      of a framework when it is launched. task_access.hpp has the one check for both.
//   2. It marks the task as confined, and the agent then takes privileges from it
//      (containerizers/confinement.hpp).
//
// All tasks of namespaces are confined, also those of an admin. So removing an account gives its
// services no more rights. The exception is a task that runs as root without an image.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/accounts/task_access.hpp"
#include "engine/event/operation.hpp"
#include "services/stack.hpp"

namespace meseta::accounts {

// Returns what a service's task wants from its machine. `user` is the namespace's default user. The
// result has no ports, because they are no part of the task.
[[nodiscard]] TaskAccess access_of(const services::TaskSpec& task, const std::string& user);
// Replaces the sysctls that check_access() would refuse by a warning. Earlier releases have
// ignored the sysctls of Compose files, and those files must still deploy.
void leave_out_ungranted_sysctls(const Rights& rights, services::ServiceSpec& spec);

// A task that is refused becomes an invalid one, whose payload says why. `account` is that of the
// framework's principal, or null.
void limit_launches(const Account* account, const FrameworkInfo& framework, bool is_namespace,
                    std::vector<Operation>& operations);

}  // namespace meseta::accounts
