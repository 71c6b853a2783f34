// signal_program() sends a signal to the program of a running task, which is how the agent tells
// the program to reload its files.
//
//     meseta-init -> sh -c -> nginx: master -> nginx: worker
//                             ^
// In each branch of the process tree, the signal goes to the topmost process that handles it. A
// shell above the program is skipped, because the signal would kill it. The program's own workers
// are left to the program.
#pragma once

#include <vector>

#include "backends/linux/containers/launcher/host_launcher.hpp"

namespace meseta {

// Sends `signal` to the container's program, and returns the pids that it was sent to. Returns an
// error if no process handles the signal, for example while the program is still starting. This
// function can block for several seconds.
[[nodiscard]] Result<std::vector<int>> signal_program(
    const HostLauncher::StartedContainer& container, int signal);

// Returns true if the process `pid` is running, or is waiting for a CPU or a disk.
[[nodiscard]] bool is_busy(int pid);

}  // namespace meseta
