// apply_parameter() does for the Engine API what a flag of `docker run` does.
//
// Tasks name these flags in `DockerInfo.parameters`. Those about networks are in networks.hpp.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/body.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

// `name` is that of the flag, without dashes. Refused: there is no such flag, it makes no sense for
// a task, or the value is invalid.
[[nodiscard]] Result<void> apply_parameter(const std::string& name, const std::string& value,
                                           DockerBody& body);

}  // namespace meseta::docker
