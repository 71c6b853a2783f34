// kill_leftover_processes() ends the processes of a task that has no cgroups, after its init was
// killed.
#pragma once

#include <string>

namespace meseta {

// Kills the processes that belong to the task with this sandbox, and all that they have started.
// They are found by their environment, by their output, and by the session of their init, whose
// process id is `init`. 0: it ended so long ago that the number may be that of another session.
//
// Returns when none is found, or after ten seconds: the kernel ends no process that waits for a
// broken disk.
void kill_leftover_processes(const std::string& sandbox, int init);

}  // namespace meseta
