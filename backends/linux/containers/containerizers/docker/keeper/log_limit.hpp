// The log limit bounds the engine's own copy of a container's output. The sandbox has the output
// too, so the copy only bridges the time in which the keeper has lost its connection.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// Returns the request with a limit if its log driver is `json-file`, which is the only one that
// grows for ever. A limit in the task's parameters stays.
[[nodiscard]] Result<std::string> with_log_limit(const std::string& request, DockerEngine& engine);

}  // namespace meseta::docker
