// kill_cgroup() kills all processes of a cgroup, even if they keep forking.
//
// This file is part of meseta-init, so it uses only the standard library.
#pragma once

#include <string>

namespace meseta {

// Kills the processes of the cgroup at `folder`, and returns when none is left. Does nothing if the
// cgroup has neither `cgroup.kill` nor a freezer.
void kill_cgroup(const std::string& folder);

}  // namespace meseta
