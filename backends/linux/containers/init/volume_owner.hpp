// grant_volume_access() gives the user of a container access to a persistent volume. What it does
// depends on who the user is:
//
//     root                                 nothing, as an entrypoint may have chosen the owner
//     the owner of the folder              nothing
//     a writer of an unshared volume       gets the folder, and the files of its previous owner
//     the first writer of a shared volume  gets the folder
//     any other user                       is added to the folder's ACLs (acl(5))
//
// The call therefore costs more than a few system calls only when the volume's user changes.
#pragma once

#include "backends/linux/containers/common/planned_volume.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::init {

// Gives `user` access to `folder`, which is a descriptor of the volume or of a folder in it. On
// failure, returns false and sets errno.
[[nodiscard]] bool grant_volume_access(const Ids& user, const PlannedVolume& volume, int folder);

}  // namespace meseta::init
