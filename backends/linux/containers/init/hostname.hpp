// The hostname of a container is also in its /etc/hosts, as many programs resolve their own name.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

// Sets the plan's hostname, if it has one. Where the plan mounts the host's /etc/hosts and
// /etc/hostname, it gets files in `folder` instead.
void enter_hostname(const std::string& folder, ContainerPlan& plan, const ErrorPipe& errors);

}  // namespace meseta::init
