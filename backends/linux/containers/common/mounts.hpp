// These functions add mounts to a container's plan and check their paths. Several isolators use
// them.
#pragma once

#include <string>
#include <string_view>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Returns `path` without `.` components, repeated slashes and a trailing slash.
[[nodiscard]] std::string tidy_path(std::string_view path);
// Returns true if `path` is a relative path of names that are separated by single slashes, and no
// name is `.` or `..`.
[[nodiscard]] bool is_plain_path(std::string_view path);
// Returns true if `path` is `folder` or is inside it. For example, `/a` holds `/a` and `/a/b`, but
// not `/ab`.
[[nodiscard]] bool path_contains(std::string_view folder, std::string_view path);

// Adds `mount` to the plan, unless the plan already has a mount with the same target.
void mount_once(ContainerPlan::Mount mount, ContainerPlan& plan);

// Returns true if `volume` is a device that the host does not have, and the container has an image.
// The container then runs without this volume. Other missing host paths are created as folders, but
// a folder in /dev would take the place of the device.
[[nodiscard]] bool is_missing_device(const api::Container& wants,
                                     const api::Container::Volume& volume);

// Adds mounts for the container's volumes to the plan. A volume can come from the host, from the
// container's sandbox, or from its executor's sandbox. Returns an error for any other source, for a
// path with `..`, for two volumes at the same path, and for a volume that would hide the sandbox.
[[nodiscard]] Result<void> add_volumes(const ContainerConfig& container, ContainerPlan& plan);

}  // namespace meseta
