// Makes a persistent volume ready for a container: its owner, and its mount point or link.
//
// No link is followed in the sandbox or in the volume. Call it after the fetcher has ended.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

// Whether the volumes of this container are links in its sandbox.
[[nodiscard]] bool links_volumes(const ContainerPlan& plan);
// See volumes/data_folders.hpp.
[[nodiscard]] bool is_data_folder(const ContainerPlan& plan, const PlannedVolume& volume);

// `sandbox`: its descriptor. Returns the error; empty: none.
[[nodiscard]] std::string prepare_volume(const ContainerPlan& plan, const PlannedVolume& volume,
                                         const Ids& user, int sandbox);

// A descriptor of O_PATH for what is mounted. -1: see errno.
[[nodiscard]] int open_volume(const PlannedVolume& volume);

// Opens the subpath of the volume for reading. It follows only relative links that stay in the
// volume. If it fails, subpath_error() says why.
[[nodiscard]] Descriptor open_subpath(const PlannedVolume& volume);
[[nodiscard]] std::string subpath_error(const PlannedVolume& volume);
// Returns the volume with a subpath that the container has at this path, or null.
[[nodiscard]] const PlannedVolume* subpath_at(const ContainerPlan& plan, const std::string& target);

}  // namespace meseta::init
