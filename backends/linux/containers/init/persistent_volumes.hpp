// These functions prepare a persistent volume for a container. They set the volume's owner, and
// create its mount point or symbolic link.
//
// They follow no symbolic link in the sandbox or in the volume, except as open_subpath() describes.
// Call them after the fetcher has exited.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

// Returns true if the container's volumes are symbolic links in its sandbox instead of mounts.
[[nodiscard]] bool links_volumes(const ContainerPlan& plan);
// Returns true if `volume` is one folder of a volume with folders (see volumes/data_folders.hpp).
[[nodiscard]] bool is_data_folder(const ContainerPlan& plan, const PlannedVolume& volume);

// Gives `user` access to `volume`, and creates the volume's mount point or link if its target is in
// the sandbox. `sandbox` is a descriptor of the sandbox. Returns an error message, or an empty
// string on success.
[[nodiscard]] std::string prepare_volume(const ContainerPlan& plan, const PlannedVolume& volume,
                                         const Ids& user, int sandbox);

// Returns an O_PATH descriptor of the file or folder that is mounted for `volume`. On failure,
// returns -1 and sets errno.
[[nodiscard]] int open_volume(const PlannedVolume& volume);

// Opens the subpath of the volume for reading. It follows only relative links that stay in the
// volume. If it fails, subpath_error() says why.
[[nodiscard]] Descriptor open_subpath(const PlannedVolume& volume);
[[nodiscard]] std::string subpath_error(const PlannedVolume& volume);
// Returns the volume that the container mounts at `target` if that volume has a subpath. Otherwise
// returns null.
[[nodiscard]] const PlannedVolume* subpath_at(const ContainerPlan& plan, const std::string& target);

}  // namespace meseta::init
