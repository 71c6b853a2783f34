// GroupTerms are what a task asks of its group by labels (api/group_labels.hpp).
#pragma once

#include <string>

#include "backends/linux/containers/common/config.hpp"

namespace meseta {

struct GroupTerms {
  std::string after;         // The task that it waits for; empty: none.
  bool after_start = false;  // That task only has to start.
  bool shares_sandbox = false;
  bool restarts = false;

  [[nodiscard]] static Result<GroupTerms> of(const TaskInfo& task,
                                             const ContainerConfig& container);
};

}  // namespace meseta
