#include "backends/linux/containers/isolators/shared_file_system.hpp"

#include "backends/linux/containers/common/mounts.hpp"
#include "engine/base/try.hpp"

namespace meseta {

Result<void> SharedFileSystem::prepare(const ContainerConfig& container,
                                       ContainerPlan& plan) const {
  if (!container.spec.image.empty()) {
    return refuse("container.mesos.image: needs --isolation=filesystem/linux on this agent");
  }
  TRY(add_volumes(container, plan));
  // Disable setuid programs, because they would trust a folder such as /etc that the task has
  // replaced with a volume.
  const bool root = !container.owner || container.owner->uid == 0;
  if (!container.spec.volumes.empty() && !root) plan.no_new_privileges = true;
  return {};
}

}  // namespace meseta
