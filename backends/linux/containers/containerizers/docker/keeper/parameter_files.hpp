// with_parameter_files() adds the contents of the files that Docker parameters name to a request.
// These files hold environment variables, labels or a seccomp profile.
//
// The agent cannot read the files when it builds the request, because they can be among the files
// that are fetched for the task. The task's variables are also added here, because the request that
// is stored in the plan must not contain secrets.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/keeper/keeper_arguments.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/task_user.hpp"

namespace meseta::docker {

// Returns `request` with the contents of the parameter files and with the task's variables.
// Variables and labels that the request already has take precedence over the files. An error never
// quotes the content of a file.
[[nodiscard]] Result<std::string> with_parameter_files(const std::string& request,
                                                       const KeeperArguments& orders,
                                                       const TaskUser& user);

}  // namespace meseta::docker
