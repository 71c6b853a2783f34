// Disk users are the tasks and volumes of an agent, by what they take of its disk.
#pragma once

#include <string>

namespace meseta {

// Returns the folder at which the disk of `path` is mounted.
[[nodiscard]] std::string mount_point_of(const std::string& path);

// Returns a sentence that names the largest task or volume, or says that
// none takes much. It counts inodes if the disk lacks these. `work` is the folder of an agent. This
// walks through all files of the agent's tasks.
[[nodiscard]] std::string largest_disk_user(const std::string& work);

}  // namespace meseta
