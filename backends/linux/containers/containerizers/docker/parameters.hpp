// apply_parameter() translates one flag of `docker run` into fields of a Docker API request.
//
// Tasks list these flags in `DockerInfo.parameters`. The flags for networks and ports are handled
// in networks.hpp.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/body.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

// Applies the flag `name`, which is given without dashes, to `body`. Returns an error if there is
// no such flag, if the flag makes no sense for a task, or if `value` is invalid.
[[nodiscard]] Result<void> apply_parameter(const std::string& name, const std::string& value,
                                           DockerBody& body);

}  // namespace meseta::docker
