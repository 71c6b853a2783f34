// signal_program() is how the agent tells the program of a running task to read its files again.
//
//     meseta-init -> sh -c -> nginx: master -> nginx: worker
//                             ^
// The program is the topmost process of each branch that handles the signal. The signal would end a
// shell in front of it, and its workers are its own concern.
#pragma once

#include <vector>

#include "backends/linux/containers/launcher/host_launcher.hpp"

namespace meseta {

// Returns the processes that got it. Refused if no process handles the signal, as while the program
// starts. Can block for seconds.
[[nodiscard]] Result<std::vector<int>> signal_program(
    const HostLauncher::StartedContainer& container, int signal);

// It runs, or waits for a processor or a disk.
[[nodiscard]] bool is_at_work(int pid);

}  // namespace meseta
