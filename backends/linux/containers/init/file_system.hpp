// Mounts the root and the volumes of a container.
#pragma once

#include <string_view>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// Call as root in a new mount namespace and, if the plan has one, in the new PID namespace. Folders
// of the host are opened with the rights of `owner`, so a task cannot mount what its user cannot
// reach.
void enter_file_system(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors);

// Enters the working folder of the container's programs, if the plan has one. That of an image is
// made if it is missing, and may lead into a volume: so it is opened with the rights of `owner`.
void enter_working_folder(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors);

// After both. The `Volumes` of the image stay writable, as in Docker.
void protect_root(const ContainerPlan& plan, const ErrorPipe& errors);

}  // namespace meseta::init
