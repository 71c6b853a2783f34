// kill_leftover_processes() kills the remaining processes of a task that has no cgroups, after the
// task's meseta-init was killed.
#pragma once

#include <string>

namespace meseta {

// Kills the processes of the task that has this sandbox, and all their descendants. The processes
// are recognized by their environment, by their output files, and by belonging to the session of
// the task's meseta-init, whose pid is `init`. Pass 0 if meseta-init ended so long ago that its pid
// may identify another session.
//
// Returns when no such process is left, or after ten seconds, because the kernel cannot kill a
// process that waits for a broken disk.
void kill_leftover_processes(const std::string& sandbox, int init);

}  // namespace meseta
