#include "backends/linux/containers/isolators/pid_namespace.hpp"

#include <sched.h>

#include "backends/linux/containers/common/mounts.hpp"

namespace meseta {

Result<void> PidNamespace::check(const ContainerConfig& container) {
  if (!container.wants.share_pid_namespace || container.parent.empty()) return {};
  return refuse(
      "container.linux_info.share_pid_namespace: containers of a group cannot share a PID "
      "namespace");
}

Result<void> PidNamespace::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  TRY(check(container));
  if (container.wants.share_pid_namespace) return {};
  plan.namespaces |= CLONE_NEWPID | CLONE_NEWNS;
  mount_once({.kind = ContainerPlan::Mount::Kind::Proc, .target = "/proc"}, plan);
  return {};
}

}  // namespace meseta
