// enter_hostname() sets a container's hostname. It also adds the name to the container's
// /etc/hosts, because many programs resolve their own name.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

// Sets the hostname in `plan`, if there is one. If the plan mounts the host's /etc/hosts or
// /etc/hostname, writes versions with the new name into `folder` and changes the plan to mount
// those files instead.
void enter_hostname(const std::string& folder, ContainerPlan& plan, const ErrorPipe& errors);

}  // namespace meseta::init
