// Mounts that several isolators add to a plan.
#pragma once

#include <string>
#include <string_view>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Without `.`, and without slashes that are repeated or at the end.
[[nodiscard]] std::string tidy_path(std::string_view path);
// Names separated by single slashes, without `.` and `..`.
[[nodiscard]] bool is_plain_path(std::string_view path);
// `/a` holds `/a/b` and itself, but not `/ab`.
[[nodiscard]] bool path_holds(std::string_view folder, std::string_view path);

// Does nothing if the plan has a mount for the same target.
void mount_once(ContainerPlan::Mount mount, ContainerPlan& plan);

// Returns true if a container with an image runs without this volume, because the host lacks its
// device. Other missing paths are created, but a folder in /dev would take the place of the device.
[[nodiscard]] bool is_missing_device(const api::Container& wants,
                                     const api::Container::Volume& volume);

// Adds the container's volumes: from the host, its sandbox, or its executor's sandbox. Refused:
// other sources, paths with `..`, two volumes at one path, and volumes that hide the
// sandbox.
[[nodiscard]] Result<void> add_volumes(const ContainerConfig& container, ContainerPlan& plan);

}  // namespace meseta
