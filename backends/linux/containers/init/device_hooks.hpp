// Device hooks are programs of the host that complete a container's root, as in an OCI runtime.
//
// They run as root in the container's namespaces, while the host's files are still visible. Their
// input is the container's state. It names the bundle, a folder whose config.json names the root.
#pragma once

#include <string>

#include "backends/linux/containers/devices/device_plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

void run_device_hooks(const DevicePlan& plan, const std::string& bundle, int root,
                      const ErrorPipe& errors);

}  // namespace meseta::init
