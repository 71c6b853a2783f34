// These functions find and signal the processes of a Docker container without asking the Docker
// engine, which may be down.
//
// A process is recognized by the container's Docker id, which is part of the path of its cgroup. A
// pid alone is not enough, because it could be stale or come from another PID namespace.
#pragma once

#include <string>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::docker {

// Returns a pidfd for the process `pid` if it belongs to the container with the Docker id `id`, and
// a negative descriptor otherwise.
[[nodiscard]] Descriptor open_process(int pid, const std::string& id);
// Sends `signal` to the pidfd `process`. Returns false if the process has ended, or if the caller
// is not permitted to signal it.
bool signal_process(const Descriptor& process, int signal);

// Kills the processes of the Docker container that is recorded in the task folder `folder`
// (init_protocol.hpp), and waits briefly for them to end. Does nothing if the folder records no
// Docker container.
void kill_processes(const std::string& folder);

}  // namespace meseta::docker
