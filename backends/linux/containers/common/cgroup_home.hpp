// CgroupHome is the cgroup that was delegated to an agent. The cgroups of the agent's containers
// are created below it.
#pragma once

#include <functional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

struct CgroupHome {
  // The name of the child cgroup to which the processes of the home cgroup are moved. With cgroups
  // version 2, a cgroup cannot both contain processes and enable controllers for its children.
  static constexpr const char* kLeaf = "meseta.agent";

  // The path of the cgroup, as in /proc/self/cgroup. If empty, the root of each hierarchy is used.
  std::string path;
  // Starts the systemd scope of this cgroup, unless the scope already exists. This function is set
  // only if the cgroup is a systemd scope that holds nothing but containers.
  std::function<Result<void>()> start_scope;
};

}  // namespace meseta
