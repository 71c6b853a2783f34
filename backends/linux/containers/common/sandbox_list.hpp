// The sandbox list is the sandboxes that an agent has on its disk. There can be millions, so they
// are never all in memory.
#pragma once

#include <cstddef>
#include <functional>
#include <set>
#include <string>

namespace meseta {

// Calls `visit` with the folder of each executor of a framework below `work`. Its sandboxes are in
// `runs`.
void for_each_executor_folder(const std::string& work,
                              const std::function<void(const std::string&)>& visit);

// The latest sandbox of each executor that a task still needs, and of the `ended_max` that have
// ended last.
[[nodiscard]] std::set<std::string> recent_sandboxes(const std::string& work,
                                                     std::size_t ended_max);

}  // namespace meseta
