// enter_network() moves this process into the container's network namespace, if the container has
// its own network.
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

// Call this while the process still sees the host's files, because it opens the namespace by its
// path on the host.
void enter_network(const ContainerPlan& plan, const ErrorPipe& errors);

}  // namespace meseta::init
