// These functions mount the root and the volumes of a container.
#pragma once

#include <string_view>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// Makes the mounts of `plan`, and switches to the image's root if there is one. The caller must be
// root, in a new mount namespace, and in the new PID namespace if the plan has one. Folders of the
// host are opened with the permissions of `owner`, so a task cannot mount what its user cannot
// access.
void enter_file_system(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors);

// Changes to the working folder of the container's programs, if the plan has one. An image's
// working folder is created if it is missing. Its path may lead into a volume, so it is opened with
// the permissions of `owner`.
void enter_working_folder(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors);

// Makes the image's root read-only if the plan asks for that. The image's `Volumes` stay writable,
// as in Docker. Call it after enter_file_system() and enter_working_folder().
void protect_root(const ContainerPlan& plan, const ErrorPipe& errors);

}  // namespace meseta::init
