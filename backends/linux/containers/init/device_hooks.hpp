// Device hooks are programs on the host that add files to a container's root, like the hooks of an
// OCI runtime.
//
// A hook runs as root in the container's namespaces, while the host's files are still visible. It
// reads the container's OCI state from stdin. The state gives the path of the bundle, which is a
// folder whose config.json gives the path of the container's root.
#pragma once

#include <string>

#include "backends/linux/containers/devices/device_plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

void run_device_hooks(const DevicePlan& plan, const std::string& bundle, int root,
                      const ErrorPipe& errors);

}  // namespace meseta::init
