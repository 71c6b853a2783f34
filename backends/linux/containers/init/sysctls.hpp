// set_sysctls() applies the kernel settings (sysctls) that a container has in its own namespaces.
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

// Writes the sysctls of the plan. The process must be in all namespaces of the container.
void set_sysctls(const ContainerPlan& plan, const ErrorPipe& errors);

}  // namespace meseta::init
