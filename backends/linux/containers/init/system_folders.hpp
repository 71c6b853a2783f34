// System folders are /dev, /proc and /sys of a container with an image. They are arranged as the
// runtime specification of the OCI and Docker have them. Each `folder` is mounted already.
#pragma once

#include "backends/linux/containers/init/error_pipe.hpp"

namespace meseta::init {

void fill_devices(int folder, const ErrorPipe& errors);
// These two hide what tells of the host, and make its settings read-only.
void protect_proc(int folder, const ErrorPipe& errors);
void protect_sys(int folder, const ErrorPipe& errors);

}  // namespace meseta::init
