// GroupOptions are the options that a task of a task group sets with labels (api/group_labels.hpp),
// such as its start order.
#pragma once

#include <string>

#include "backends/linux/containers/common/config.hpp"

namespace meseta {

struct GroupOptions {
  // The name of the task that this task waits for, or empty if it does not wait.
  std::string after;
  // If true, the task in `after` only has to start. Otherwise it has to finish successfully.
  bool after_start = false;
  bool shares_sandbox = false;
  bool restarts = false;

  [[nodiscard]] static Result<GroupOptions> of(const TaskInfo& task,
                                               const ContainerConfig& container);
};

}  // namespace meseta
