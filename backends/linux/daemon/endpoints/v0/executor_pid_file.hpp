// The pid file of a v0 executor stores the executor's libprocess pid. A restarted agent needs the
// file to contact the executor, because an executor's driver never reconnects on its own.
//
// The file is in the TaskFolder, so it is removed with the container, and only the agent's user can
// access it. The file is not synced to disk, because no executor survives a crash of the machine.
#pragma once

#include <optional>

#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/daemon/libprocess/pid.hpp"

namespace meseta {

[[nodiscard]] Result<void> store_executor_pid(const TaskFolder& folder, const Pid& pid);
// Returns the stored pid, or an error if the file is damaged. Returns nullopt if there is no file,
// which means that the executor has not registered through the v0 protocol.
[[nodiscard]] std::optional<Result<Pid>> stored_executor_pid(const TaskFolder& folder);

}  // namespace meseta
