#include "backends/linux/containers/isolators/shared_file_system.hpp"

#include "backends/linux/containers/common/mounts.hpp"
#include "engine/base/try.hpp"

namespace meseta {

Result<void> SharedFileSystem::prepare(const ContainerConfig& container,
                                       ContainerPlan& plan) const {
  if (!container.wants.image.empty()) {
    return refuse("container.mesos.image: needs --isolation=filesystem/linux on this agent");
  }
  TRY(add_volumes(container, plan));
  // A set-uid program must not trust a folder such as /etc that its caller has replaced.
  const bool root = !container.owner || container.owner->uid == 0;
  if (!container.wants.volumes.empty() && !root) plan.no_new_privileges = true;
  return {};
}

}  // namespace meseta
