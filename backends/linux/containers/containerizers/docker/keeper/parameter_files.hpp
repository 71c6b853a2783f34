// Adds the files that parameters name to a request: variables, labels and a seccomp profile.
//
// The agent cannot do that, because a task can fetch these files. The variables of the task are
// added too, as the request in the plan must have no secrets.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/keeper/orders.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/task_user.hpp"

namespace meseta::docker {

// Variables and labels of the request override those of files. No refusal quotes a file.
[[nodiscard]] Result<std::string> with_parameter_files(const std::string& request,
                                                       const Orders& orders, const TaskUser& user);

}  // namespace meseta::docker
