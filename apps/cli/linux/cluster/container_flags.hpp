// This file reads the flags of `meseta execute` that set the task's image, volumes and secrets.
#pragma once

#include "api/client_task.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Result<void> read_container_flags(const Flags& flags, api::ClientTask& task);
// Reads --agent and --persistent-volume into `task`. It asks the master to look up the agent and
// the volumes by name.
[[nodiscard]] Result<void> read_placement_flags(const Flags& flags, api::ClientTask& task);

}  // namespace meseta::cli
