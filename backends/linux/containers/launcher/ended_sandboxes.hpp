// Ended sandboxes are those in which nothing runs any more. They are the last files that an agent
// gives up when its disk is full, even if the end of their task is not acknowledged yet.
#pragma once

#include <atomic>
#include <shared_mutex>
#include <string>
#include <vector>

namespace meseta {

// A launch holds this from before it makes its sandbox until its task has a folder. Meanwhile the
// sandbox looks like an ended one.
[[nodiscard]] std::shared_lock<std::shared_mutex> keep_new_sandboxes();

// Empties them, the largest first, until the disk has room. Small ones stay, and so do the ends of
// `stdout` and `stderr`, as they say why a task has failed. `works`: the folders of agents. Returns
// the emptied sandboxes, early if another thread sets `stopped`.
std::vector<std::string> empty_ended_sandboxes(const std::vector<std::string>& works,
                                               const std::atomic<bool>& stopped);

}  // namespace meseta
