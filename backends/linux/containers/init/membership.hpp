// Membership brings processes into the cgroups of their container.
//
// It opens the cgroups when it is made, as they may not be visible from inside the container.
#pragma once

#include <sys/types.h>

#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

class Membership {
 public:
  Membership(const ContainerPlan& plan, const ErrorPipe& errors);

  // This process, which has one thread, becomes a member.
  void enter(const ErrorPipe& errors) const;
  // fork(), with a child that is a member.
  [[nodiscard]] pid_t fork(const ErrorPipe& errors) const;

 private:
  std::vector<int> members_;  // Files that take new members.
  int folder_ = -1;           // The cgroup, if it is the only one and of version 2.
};

}  // namespace meseta::init
