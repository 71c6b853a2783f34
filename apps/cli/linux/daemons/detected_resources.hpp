// add_detected() detects each of cpus, mem, disk and ports that --resources does not list, and adds
// it to the agent's resources, as Mesos does. For example:
//
//     --resources 'mem:1024;disk:0'      1 GB of memory, no disk; cpus and ports are detected
#pragma once

#include "backends/linux/daemon/process/daemon.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Adds the detected resources to `options.resources`. The folder `options.work` must exist, because
// the disk resource is detected from the free space there.
[[nodiscard]] Result<void> add_detected(const Flags& flags, Daemon::Options& options);

}  // namespace meseta::cli
