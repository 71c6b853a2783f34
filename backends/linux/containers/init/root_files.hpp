// Root files are what a container gets on top of the layers of its image: the files of /etc that
// name hosts, and the folders that the image's configuration names.
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/mount_points.hpp"

namespace meseta::init {

// Whether the container gets a copy, and no mount. Scripts of images add lines to such files.
[[nodiscard]] bool is_copied(const ContainerPlan& plan, const ContainerPlan::Mount& mount);

// Call before anything is mounted in the root.
void write_root_files(const ContainerPlan& plan, const OwnRoot& root, const ErrorPipe& errors);

}  // namespace meseta::init
