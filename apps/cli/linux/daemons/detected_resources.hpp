// add_detected() adds what --resources does not list of cpus, mem, disk and ports, as Mesos does:
//
//     --resources 'mem:1024;disk:0'      1 GB of memory, no disk; cpus and ports are detected
#pragma once

#include "backends/linux/daemon/process/daemon.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// `options.work` exists: the free space of its disk is one of the resources.
[[nodiscard]] Result<void> add_detected(const Flags& flags, Daemon::Options& options);

}  // namespace meseta::cli
