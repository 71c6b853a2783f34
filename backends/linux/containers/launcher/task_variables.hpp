// These functions build the environment variables that the launcher sets for a task.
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
    const SandboxLocation& place, const TaskInfo& task,
    const std::optional<HostLauncher::Access>& access);

// Adds the variables that configure a custom executor. All of them are always set, because some
// executors require that. `patience` is how long the executor waits for its agent to return.
void add_executor_variables(const RunTask& run, Duration patience,
                            std::vector<std::string>& variables);

}  // namespace meseta
