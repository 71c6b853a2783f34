// A hosts file is the /etc/hosts of a container in the private network.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::private_network {

// The file is mounted in the container, so it is edited in place. Removed lines become comments and
// new lines are appended, so a program that reads it meanwhile finds all unchanged names. It is
// rewritten when most of it is comments.
[[nodiscard]] Result<void> update_hosts_file(const std::string& path,
                                             const std::vector<std::string>& lines);

}  // namespace meseta::private_network
