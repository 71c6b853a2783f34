// add_gpus() finds the GPU cards of an agent that has a GPU isolator, and adds them to the agent's
// resources.
#pragma once

#include "backends/linux/daemon/process/daemon_options.hpp"

namespace meseta::cli {

// Adds the detected GPUs to `options`. If `counted` is true, --resources already says how many GPUs
// to offer, which can be 0, and only that many cards are used.
[[nodiscard]] Result<void> add_gpus(bool counted, DaemonOptions& options);

}  // namespace meseta::cli
