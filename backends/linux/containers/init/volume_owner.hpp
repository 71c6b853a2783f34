// Opens a persistent volume to the user of a container.
//
//     root                               nothing changes: an entrypoint may have chosen the owner
//     the owner of its folder            nothing changes
//     the only user, who writes          gets the folder, and the files of the folder's last owner
//     the first writer of a shared one   gets the folder
//     any other                          is added to the folder's access lists (acl(5))
//
// So only a change of the user costs more than a few system calls.
#pragma once

#include "backends/linux/containers/common/planned_volume.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// `folder`: a descriptor of the volume or of a folder in it. False: see errno.
[[nodiscard]] bool open_volume_to(const Ids& user, const PlannedVolume& volume, int folder);

}  // namespace meseta::init
