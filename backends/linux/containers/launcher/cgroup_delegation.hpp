// find_cgroup_home() finds the cgroup below which this process may create the cgroups of
// containers.
//
// Normally that is the process's own cgroup, if systemd has delegated it. But with cgroups version
// 2, systemd cannot restart a service whose cgroup still has children with controllers. So if the
// tasks are to outlive the service, their containers are put into a separate delegated scope.
#pragma once

#include <string>

#include "backends/linux/containers/common/cgroup_home.hpp"

namespace meseta {

// Returns the cgroup below which containers are created. `root` is IsolationOptions::cgroups_root.
// This function blocks while it queries systemd. It returns an error if a systemd scope is needed
// and cannot be started.
[[nodiscard]] Result<CgroupHome> find_cgroup_home(const std::string& root);

}  // namespace meseta
