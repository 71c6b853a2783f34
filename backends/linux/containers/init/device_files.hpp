// add_device_files() gives a container with an image the files that it needs for its GPUs: device
// nodes, mounts, and the files that hooks create.
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/mount_points.hpp"

namespace meseta::init {

// Call this when /dev and /proc are mounted in the container's root, but before any volume is
// mounted. Hooks run as root and follow the image's symbolic links, which could lead through a
// volume to files of the host.
void add_device_files(const ContainerPlan& plan, const Ids& owner, int root, const OwnRoot& own,
                      const ErrorPipe& errors);

}  // namespace meseta::init
