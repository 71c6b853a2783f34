// These functions list the sandboxes on an agent's disk. There can be millions of sandboxes, so the
// whole list is never held in memory.
#pragma once

#include <cstddef>
#include <functional>
#include <set>
#include <string>

namespace meseta {

// Calls `visit` with the path of each executor folder of each framework below `work`. The
// executor's sandboxes are in the subfolder `runs`.
void for_each_executor_folder(const std::string& work,
                              const std::function<void(const std::string&)>& visit);

// Returns the paths of recent sandboxes, considering only the latest sandbox of each executor. The
// result has all of these that a task still needs, and the `ended_max` most recently ended of the
// others.
[[nodiscard]] std::set<std::string> recent_sandboxes(const std::string& work,
                                                     std::size_t ended_max);

}  // namespace meseta
