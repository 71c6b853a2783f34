// These functions find out which task or volume of an agent uses the most space on the agent's
// disk.
#pragma once

#include <string>

namespace meseta {

// Returns the mount point of the file system that contains `path`.
[[nodiscard]] std::string mount_point_of(const std::string& path);

// Returns a sentence that names the task or volume that uses the most disk space, or says that none
// uses much. If the disk is short of inodes, it counts files instead of bytes. `work` is the
// agent's folder. This function is slow, because it walks through all files of the agent's tasks.
[[nodiscard]] std::string largest_disk_user(const std::string& work);

}  // namespace meseta
