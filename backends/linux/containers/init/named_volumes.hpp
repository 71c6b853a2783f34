// The init's part in named volumes, for which it needs the image and the program's user.
//
// The folder of a local volume has:
//
//     data     what containers mount. It is never replaced, as another one may have it already
//     lock     each container holds a shared flock(2) on it
//     draft    a copy of the image's files that is being made; discarded after a crash
//     copy     the complete copy, whose entries are being moved to `data`; continued after a crash
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// Holds the locks until this process ends. Returns why it cannot, or nothing.
[[nodiscard]] std::string lock_named_volumes(const ContainerPlan& plan);

// Fills empty volumes from the image at `root`, and sets their owners.
void prepare_named_volumes(const ContainerPlan& plan, const Ids& owner, int root,
                           const ErrorPipe& errors);

}  // namespace meseta::init
