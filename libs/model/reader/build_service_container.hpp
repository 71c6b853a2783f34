// What a service or a job says about the container of its image.
#pragma once

#include "model/reader/build_services.hpp"

namespace meseta {

// `task` must have all else.
void build_service_container(const scenario::ServiceOrJob& from, bool has_namespace,
                             const Building& building, services::TaskSpec& task);

}  // namespace meseta
