// Container flags are those of `meseta execute` for the image, volumes and secrets of its task.
#pragma once

#include "api/client_task.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Result<void> read_container_flags(const Flags& flags, api::ClientTask& task);
// Asks the master for the agent and the persistent volumes that the flags name.
[[nodiscard]] Result<void> read_place_flags(const Flags& flags, api::ClientTask& task);

}  // namespace meseta::cli
