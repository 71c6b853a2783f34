// A hosts file is the /etc/hosts of a container in the private network. Both the agent and the
// container write to it, so the agent trusts nothing in it.
//
//     FOLDER/hosts        the file, which is mounted in the container
//           /hosts.own    the lines that the agent has written, which only the agent can reach
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::private_network {

// A container can add this much. If it adds more, an update can remove what it has added.
inline constexpr std::size_t kAddedHostsBytesMax = 1U << 20U;

// Changes the agent's lines to `lines`, and keeps all others. The file is edited in place: removed
// lines become comments and new lines are appended, so a program that reads it meanwhile finds all
// unchanged names. It is rewritten when most of it is comments.
// Returns false if the container hinders the update, for example with a lease. Try again later.
[[nodiscard]] Result<bool> update_hosts_file(const std::string& path,
                                             const std::vector<std::string>& lines);

// Covers the file with a copy on a small file system of its own. Otherwise a container could fill
// /run, which the whole machine shares. It needs the right to mount.
[[nodiscard]] Result<void> confine_hosts_file(const std::string& path);
// Undoes confine_hosts_file() if that process has the covered file as its /etc/hosts. This happens
// if the agent runs in a container whose mounts the Docker engine does not see.
void follow_hosts_file_of(const std::string& process, const std::string& path);

}  // namespace meseta::private_network
