// The processes of a Docker container, found without its engine, which may be away.
//
// They are known by the engine's id of the container, which is in the path of their cgroup. A
// process id alone could be stale, or from another PID namespace.
#pragma once

#include <string>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::docker {

// A pidfd. Negative: the container has no such process.
[[nodiscard]] Descriptor open_process(int pid, const std::string& id);
// False: it has ended, or this process lacks the permission.
bool signal_process(const Descriptor& process, int signal);

// Kills the processes of the container in `folder` (init_protocol.hpp), and waits a moment for
// their end. Does nothing if the folder has no Docker container.
void kill_processes(const std::string& folder);

}  // namespace meseta::docker
