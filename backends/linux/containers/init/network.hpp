// enter_network() moves this process into the network of its container, if that has its own.
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

// The process must still see the files of the host.
void enter_network(const ContainerPlan& plan, const ErrorPipe& errors);

}  // namespace meseta::init
