// These functions maintain the /etc/hosts of a container in the private network. Both the agent and
// the container write to the file, so the agent trusts nothing in it.
//
//     FOLDER/hosts        the file, which is mounted in the container
//           /hosts.own    the lines that the agent has written, which only the agent can reach
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::private_network {

// The number of bytes that a container can safely add to the file. If it adds more, an update may
// remove the container's lines.
inline constexpr std::size_t kAddedHostsBytesMax = 1U << 20U;

// Replaces the agent's lines in the file at `path` with `lines`, and keeps all other lines. The
// file is edited in place: removed lines become comments and new lines are appended, so a
// concurrent reader still finds all unchanged names. The file is rewritten when most of it is
// comments. Returns false if the container blocks the update, for example with a file lease. The
// caller should then try again later.
[[nodiscard]] Result<bool> update_hosts_file(const std::string& path,
                                             const std::vector<std::string>& lines);

// Mounts a copy of the file, on its own small tmpfs, over the file at `path`. Otherwise a container
// could fill up /run, which the whole machine shares. The caller needs the privilege to mount.
[[nodiscard]] Result<void> confine_hosts_file(const std::string& path);
// Undoes confine_hosts_file() if the process with the pid `process` sees the original file, instead
// of the mounted copy, as its /etc/hosts. This happens if the agent runs in a container whose
// mounts the Docker engine cannot see.
void follow_hosts_file_of(const std::string& process, const std::string& path);

}  // namespace meseta::private_network
