#include "backends/linux/containers/isolators/ipc_namespace.hpp"

#include <sched.h>

#include "backends/linux/containers/common/mounts.hpp"
#include "engine/base/try.hpp"

namespace meseta {

Result<void> IpcNamespace::check(const ContainerConfig& container) {
  if (!container.spec.share_ipc_namespace) return {};
  if (!container.parent.empty()) {
    return refuse(
        "container.linux_info.ipc_mode: SHARE_PARENT: containers in a task group cannot share an "
        "IPC namespace");
  }
  if (container.spec.shared_memory == 0) return {};
  return refuse(
      "container.linux_info.shm_size: cannot be set when the container uses the agent's shared "
      "memory; leave out shm_size or ipc_mode");
}

Result<void> IpcNamespace::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  TRY(check(container));
  if (container.spec.share_ipc_namespace) return {};
  plan.namespaces |= CLONE_NEWIPC | CLONE_NEWNS;
  mount_once({.kind = ContainerPlan::Mount::Kind::Memory,
              .target = "/dev/shm",
              .size = container.spec.shared_memory},
             plan);
  return {};
}

}  // namespace meseta
