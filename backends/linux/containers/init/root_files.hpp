// write_root_files() adds files on top of the layers of a container's image: the files in /etc for
// name resolution, and the folders that the image's configuration names.
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/mount_points.hpp"

namespace meseta::init {

// Returns true if the container gets a copy of the mount's source instead of a mount. This applies
// to files such as /etc/hosts, because the scripts of images add lines to them.
[[nodiscard]] bool is_copied(const ContainerPlan& plan, const ContainerPlan::Mount& mount);

// Writes the files and creates the folders in `root`. Call it before anything is mounted there.
void write_root_files(const ContainerPlan& plan, const OwnRoot& root, const ErrorPipe& errors);

}  // namespace meseta::init
