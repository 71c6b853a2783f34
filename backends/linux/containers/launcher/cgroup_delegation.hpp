// find_cgroup_home() finds the cgroup that this process may arrange.
//
// It is its own, if that is delegated. But with version 2 systemd cannot start a service again
// whose cgroup still has children with controllers. So the containers of a service whose tasks
// outlive it get a delegated scope.
#pragma once

#include <string>

#include "backends/linux/containers/common/cgroup_home.hpp"

namespace meseta {

// `root`: see IsolationOptions::cgroups_root. Blocks while it asks systemd. Refused: a scope is
// needed and does not start.
[[nodiscard]] Result<CgroupHome> find_cgroup_home(const std::string& root);

}  // namespace meseta
