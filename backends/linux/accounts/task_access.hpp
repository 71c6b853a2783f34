// TaskAccess is what one task of a team wants from its machine, whichever way it comes in.
//
// Services, jobs, the tasks, groups and executors of frameworks, and nested containers are each
// translated into a TaskAccess, and check_access() alone decides on it. So a rule that is added
// here holds for all of them.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/accounts/rights.hpp"

namespace meseta::accounts {

struct TaskAccess {
  bool in_private_network = false;
  // True if the task could ask for the private network. Only services and jobs can.
  bool is_declared = false;
  Names users;       // The user of each process that runs without an image.
  Names host_paths;  // The paths of the machine that the task mounts, including devices.
  Names networks;    // The networks that it joins, except the standard ones such as `host`.
  Names ports;       // The ports that it publishes.
  Names uris;
  Names privileges;  // The fields of the task that only a privileged team may use.
};

// Refuses the first thing that the account `name` may not have. The error has the complete command
// with which an admin grants all that the task lacks.
[[nodiscard]] Result<void> check_access(const std::string& name, const Rights& rights,
                                        const TaskAccess& task);

[[nodiscard]] inline bool is_unlimited(const Rights& rights) {
  return rights.role == Role::Admin || rights.privileged;
}

}  // namespace meseta::accounts
