#include "backends/linux/containers/isolators/pid_namespace.hpp"

#include <sched.h>

#include "backends/linux/containers/common/mounts.hpp"

namespace meseta {

bool PidNamespace::plan_namespace(const ContainerConfig& container, ContainerPlan& plan) {
  if (container.spec.share_pid_namespace) {
    if (container.parent.empty()) return false;
    // The lock file is next to the executor's sandbox, where no task can replace it.
    plan.shared_pids = container.parent + ".pids";
  }
  plan.namespaces |= CLONE_NEWPID;
  return true;
}

Result<void> PidNamespace::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  if (!plan_namespace(container, plan)) return {};
  plan.namespaces |= CLONE_NEWNS;
  mount_once({.kind = ContainerPlan::Mount::Kind::Proc, .target = "/proc"}, plan);
  return {};
}

}  // namespace meseta
