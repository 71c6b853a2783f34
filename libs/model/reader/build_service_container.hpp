// These functions read the keys of a service or a job that configure its container, such as mounts,
// limits and capabilities.
#pragma once

#include "model/reader/build_services.hpp"

namespace meseta {

// Normalizes a path in a container by removing `.` components and a trailing slash. Returns an
// empty string if the path is `/`, is not absolute, or contains `..` or a colon, so that Docker
// cannot use it.
[[nodiscard]] std::string container_path(const std::string& text);

// Sets `task.container`. All other fields of `task` must already be set.
void build_service_container(const scenario::ServiceOrJob& from, bool has_namespace,
                             const Building& building, services::TaskSpec& task);

}  // namespace meseta
