// add_gpus() finds the cards of an agent that isolates GPUs, and adds them to its resources.
#pragma once

#include "backends/linux/daemon/process/daemon_options.hpp"

namespace meseta::cli {

// `counted`: --resources says how many are offered, which can be 0.
[[nodiscard]] Result<void> add_gpus(bool counted, DaemonOptions& options);

}  // namespace meseta::cli
