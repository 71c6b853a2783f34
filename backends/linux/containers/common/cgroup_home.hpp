// CgroupHome is the cgroup that was delegated to an agent. Those of its containers are below it.
#pragma once

#include <functional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

struct CgroupHome {
  // With version 2 a cgroup cannot have both processes and controllers for its children. So its
  // processes move to this child.
  static constexpr const char* kLeaf = "meseta.agent";

  std::string path;  // As in /proc/self/cgroup. Empty: the root of each hierarchy.
  // Set if it is a scope of systemd that has only containers. Starts it unless it is there.
  std::function<Result<void>()> start_scope;
};

}  // namespace meseta
