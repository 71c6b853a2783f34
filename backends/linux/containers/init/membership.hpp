// Membership puts processes into the cgroups of their container.
//
// The constructor opens the cgroups, because they may not be visible from inside the container.
#pragma once

#include <sys/types.h>

#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

class Membership {
 public:
  Membership(const ContainerPlan& plan, const ErrorPipe& errors);

  // Moves this process into the cgroups. The process must have only one thread.
  void enter(const ErrorPipe& errors) const;
  // Like fork(), but the child is in the cgroups.
  [[nodiscard]] pid_t fork(const ErrorPipe& errors) const;

 private:
  // For each cgroup, a descriptor of its file `tasks` or `cgroup.procs`.
  std::vector<int> members_;
  // A descriptor of the cgroup's folder if the container has exactly one cgroup and it is of
  // version 2. Otherwise it is -1.
  int folder_ = -1;
};

}  // namespace meseta::init
