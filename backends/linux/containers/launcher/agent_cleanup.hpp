// Ends the tasks that agents of earlier processes left running, so that the next agent is a new
// one.
#pragma once

#include <cstddef>
#include <string>

#include "backends/linux/containers/common/isolator.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// `work`: the folder of an agent's process. Returns the number of tasks, among them tasks that had
// ended and were not acknowledged yet. Sandboxes stay. Refused: a process works in the folder, or
// the disk refuses. The isolators and containerizers of `modules` remove what they have made.
[[nodiscard]] Result<std::size_t> clean_up_agents(const std::string& work,
                                                  const IsolationOptions& modules = {});

}  // namespace meseta
