// The pid file of a v0 executor is how the next agent finds it, as a driver never calls by itself.
//
// It is in the TaskFolder, so it goes with the container, and only the agent's user can reach it.
// It is not synced: no executor survives a crash of the machine.
#pragma once

#include <optional>

#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/daemon/libprocess/pid.hpp"

namespace meseta {

[[nodiscard]] Result<void> store_executor_pid(const TaskFolder& folder, const Pid& pid);
// None: the executor has not registered by v0.
[[nodiscard]] std::optional<Result<Pid>> stored_executor_pid(const TaskFolder& folder);

}  // namespace meseta
