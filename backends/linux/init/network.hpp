// enter_network() moves this process into the network of its container, if that has its own.
#pragma once

#include "backends/linux/container/plan.hpp"
#include "backends/linux/init/error_pipe.hpp"

namespace meseta::init {

// The process must still see the files of the host.
void enter_network(const ContainerPlan& plan, const ErrorPipe& errors);

}  // namespace meseta::init
