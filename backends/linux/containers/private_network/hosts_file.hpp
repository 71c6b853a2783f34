// A hosts file is the /etc/hosts of a container in the private network.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::private_network {

// The container has the file mounted, and would not see another one in its place. So it is changed
// where it is: a line that goes becomes a comment, and new ones are appended. Then a reader never
// misses a line that stays. The file is written anew when comments fill most of it.
[[nodiscard]] Result<void> update_hosts_file(const std::string& path,
                                             const std::vector<std::string>& lines);

}  // namespace meseta::private_network
