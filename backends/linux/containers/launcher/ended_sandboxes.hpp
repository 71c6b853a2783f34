// These functions empty the sandboxes of ended tasks, which is an agent's last resort when its disk
// is full. A sandbox can be emptied even if the end of its task has not been acknowledged yet.
#pragma once

#include <atomic>
#include <shared_mutex>
#include <string>
#include <vector>

namespace meseta {

// Returns a lock that protects new sandboxes from being emptied. A launch holds it from before it
// creates the sandbox until the task has a TaskFolder, because during that time the sandbox looks
// as if its task had ended.
[[nodiscard]] std::shared_lock<std::shared_mutex> protect_new_sandboxes();

// Empties the sandboxes of ended tasks, the largest first, until the disk is not full any more.
// Small sandboxes are kept. The ends of `stdout` and `stderr` are also kept, because they show why
// a task has failed. `works` are the folders of the agents. Returns the paths of the emptied
// sandboxes, and returns early if another thread sets `stopped`.
std::vector<std::string> empty_ended_sandboxes(const std::vector<std::string>& works,
                                               const std::atomic<bool>& stopped);

}  // namespace meseta
