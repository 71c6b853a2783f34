// These functions lock and fill a container's named volumes. The init does this work, because it
// requires the image and the program's user.
//
// The folder of a local volume contains:
//
//     data     the folder that containers mount; never replaced, as it may be mounted already
//     lock     a file on which each container holds a shared flock(2)
//     draft    an unfinished copy of the image's files; discarded after a crash
//     copy     the finished copy, while its entries are moved to `data`; resumed after a crash
#pragma once

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// Takes a shared lock on each local volume of `plan`, and holds it until this process exits.
// Returns an error message, or an empty string on success.
[[nodiscard]] std::string lock_named_volumes(const ContainerPlan& plan);

// Fills empty volumes from the image at `root`, and sets their owners.
void prepare_named_volumes(const ContainerPlan& plan, const Ids& owner, int root,
                           const ErrorPipe& errors);

}  // namespace meseta::init
