// These functions set up /dev, /proc and /sys for a container with an image, following the OCI
// runtime specification and Docker. In each function, `folder` must already be mounted.
#pragma once

#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

void fill_devices(int folder, const ErrorPipe& errors);
// These two functions hide the files that reveal information about the host. protect_proc() also
// makes the host's kernel settings read-only.
void protect_proc(int folder, const ErrorPipe& errors);
void protect_sys(int folder, const ErrorPipe& errors);

}  // namespace meseta::init
