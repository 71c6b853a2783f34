// Device files are what a container with an image needs for its GPUs: nodes, mounts, and what hooks
// make.
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/mount_points.hpp"

namespace meseta::init {

// The root must have /dev and /proc, and no volume yet: hooks run as root and follow the links of
// the image, which could lead them to files of the host.
void add_device_files(const ContainerPlan& plan, const Ids& owner, int root, const OwnRoot& own,
                      const ErrorPipe& errors);

}  // namespace meseta::init
