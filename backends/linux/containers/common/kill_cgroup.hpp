// Ends all processes of a cgroup, even if they keep forking.
//
// Part of meseta-init: standard library only.
#pragma once

#include <string>

namespace meseta {

// Returns when the cgroup has no processes. Does nothing if the cgroup can be neither killed nor
// frozen.
void kill_cgroup(const std::string& folder);

}  // namespace meseta
