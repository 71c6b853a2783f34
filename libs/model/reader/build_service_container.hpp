// What a service or a job says about the container of its image.
#pragma once

#include "model/reader/build_services.hpp"

namespace meseta {

// Returns the path without `.` and a slash at the end. Empty unless it is absolute, and Docker can
// take it.
[[nodiscard]] std::string container_path(const std::string& text);

// `task` must have all else.
void build_service_container(const scenario::ServiceOrJob& from, bool has_namespace,
                             const Building& building, services::TaskSpec& task);

}  // namespace meseta
