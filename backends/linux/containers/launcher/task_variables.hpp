// Environment variables that the launcher sets for a task.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "engine/base/time.hpp"
#include "engine/event/messages.hpp"

namespace meseta {

[[nodiscard]] std::vector<std::string> task_variables(
    const SandboxPlace& place, const TaskInfo& task,
    const std::optional<HostLauncher::Access>& access);

// Adds the variables of an executor, which waits for its agent for `patience`. Some executors
// require all of them.
void add_executor_variables(const RunTask& run, Duration patience,
                            std::vector<std::string>& variables);

}  // namespace meseta
