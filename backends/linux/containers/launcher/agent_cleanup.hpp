// clean_up_agents() stops the tasks that earlier agent processes have left running, so that the
// next agent starts as a new agent.
#pragma once

#include <cstddef>
#include <string>

#include "backends/linux/containers/common/isolator.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Stops and removes all tasks in `work`, the work folder of an agent process, but keeps their
// sandboxes. The isolators and containerizers in `modules` remove what they have created. Returns
// the number of tasks, including tasks that had ended but were not acknowledged yet. Returns an
// error if a running process uses the folder, or if a disk operation fails.
[[nodiscard]] Result<std::size_t> clean_up_agents(const std::string& work,
                                                  const IsolationOptions& modules = {});

}  // namespace meseta
