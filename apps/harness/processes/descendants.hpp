// These functions find and kill the descendants of this process, without needing privileges.
//
// This process is made a subreaper, so it becomes the parent of every orphaned descendant, and
// neither a double fork nor setsid() lets a process escape. Signals go only to direct children and
// their process groups, because their pids cannot be reused until this process has waited for them.
#pragma once

#include <string>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta::harness {

// Makes this process a subreaper, and arranges for it to get SIGTERM when `parent` exits. The
// caller must have blocked SIGTERM, and its session must contain no unrelated processes.
void adopt_orphans(int parent);
// Returns true if SIGTERM is pending for this process.
[[nodiscard]] bool is_asked_to_end();

// Returns the pids of this process's descendants. The direct children must have been started by the
// main thread. If `other` is not 0, that process and its descendants are included too.
[[nodiscard]] std::vector<int> descendants(int other = 0);

// Sends SIGTERM to all descendants, then SIGKILL after `grace`, and waits until they have exited.
// Returns false if a process cannot be killed, because it belongs to another user or hangs in the
// kernel.
bool end_descendants(Duration grace);

// Describes a status from wait(2), such as `exited with status 3` or `was ended by signal 11
// (Segmentation fault)`.
[[nodiscard]] std::string exit_in_words(int status);

}  // namespace meseta::harness
